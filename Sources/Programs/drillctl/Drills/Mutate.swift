import ArgumentParser
import DrillEngine
import DrillLab
import Evidence

/// Mutation testing for a section of the runbook.
struct Mutate: AsyncParsableCommand {
    enum Part: String, CaseIterable, ExpressibleByArgument { case empty, fault, steps, exemptions }

    static let configuration = CommandConfiguration(
        abstract: "Find out whether a drill can fail, and whether each of its steps is needed.",
        discussion: """
            Runs the drill with the section as written, with an empty section, with the fault switched off, \
            and with each step removed in turn. A step is `needed` if a case fails without it. If all cases \
            pass without it, the step is marked `only looks` when its commands are known to be read-only, \
            and `not needed` otherwise.

            Then it takes away each exemption in turn: `once`, an entry of `mayDiffer`, `skipBadNight` and \
            `skipRestart`. One without which all cases still pass is `not needed`.

            Ctrl-C loses nothing: the next start skips mutations that already have a verdict, as long as the \
            section, the profile's files and this program are the same. The evidence is in \
            evidence/mutations. The gate's policy can require that each case has failed there with an empty \
            section.

            Exits 0 when the drill passes as written, fails with an empty section, is unproven without its \
            fault, and has no step or exemption marked `not needed`. Exits 1 otherwise.

            Examples:
              $ drillctl mutate VaultSeal --profile cluster
              $ drillctl mutate PowerCut --case webhook --only empty
            """)

    @Argument(help: "The drill's name; `drillctl explain` lists them.") var drill: String
    @OptionGroup var cases: CaseChoice
    @Option(help: ArgumentHelp("Only these mutations. May be repeated.", valueName: "part"))
    var only: [Part] = []
    @Flag(help: "Run every mutation again, and ignore earlier results.") var new = false
    @Flag(help: "Print one JSON object.") var json = false
    @OptionGroup var choice: ProfileChoice
    @OptionGroup var output: OutputChoice

    func run() async throws {
        let environment = try choice.environmentForRun()
        let chosen = try CaseSelection.cases(of: environment.profile, drills: [drill], matching: cases.texts)
        for skipped in chosen.compactMap(environment.skipping) {
            tell("left out, since it needs --provider qemu: \(skipped.case)")
        }
        let runnable = chosen.filter { environment.skipping($0) == nil }
        guard !runnable.isEmpty else { throw DrillError("there is no case to mutate on this provider") }
        try await environment.judge(runnable)
        let parts = Set(only.isEmpty ? Part.allCases : only)
        let report = try await Self.report(on: runnable, in: environment, parts: parts, resumes: !new)
        print(json ? try EvidenceJSON.text(report) : Self.text(report))
        environment.leaveSpares([.ofDrills])
        if !report.isSound { throw ExitStatus.no }
    }

    /// Drills the mutations of some cases of one drill.
    static func report(
        on cases: [DrillCase], in environment: DrillEnvironment, parts: Set<Part>, resumes: Bool
    ) async throws -> MutationReport {
        try await Interrupt.guarding("the run") {
            let mutations = Set(parts.compactMap { MutationRun.Part(rawValue: $0.rawValue) })
            let run = try await MutationRun(
                environment.prepare(), cases: cases, parts: mutations, resumes: resumes)
            var report = try await run.report()
            if parts.contains(.exemptions) { report.exemptions = try await run.exemptions() }
            return report
        }
    }

    static func text(_ report: MutationReport) -> String {
        func short(_ text: String?, _ length: Int) -> String {
            let line = (text ?? "").prefix { !$0.isNewline }
            return line.count > length ? line.prefix(length - 1) + "…" : String(line)
        }
        let controls = report.controls.map {
            [
                $0.case, $0.mutation, $0.verdict + ($0.asExpected ? "" : " (UNEXPECTED)"),
                short($0.reason, 160),
            ]
        }
        let steps = report.steps.map { step in
            [
                "\(step.line)", short(step.step, 60), step.finding.rawValue,
                step.case.map { "\($0): \(short(step.reason, 160))" } ?? "",
            ]
        }
        let exemptions = report.exemptions.map {
            [
                short($0.cases.joined(separator: "; "), 60), $0.exemption, $0.finding.rawValue,
                short($0.reason, 160),
            ]
        }
        guard !controls.isEmpty || !exemptions.isEmpty else { return "These cases have no exemption." }
        return [
            (["CASE", "MUTATION", "VERDICT", "REASON"], controls),
            (["LINE", "STEP", "FINDING", "WITHOUT IT"], steps),
            (["CASE", "EXEMPTION", "FINDING", "WITHOUT IT"], exemptions),
        ].filter { !$1.isEmpty }.map { Table.columns([$0] + $1) }.joined(separator: "\n\n")
    }
}
