import ArgumentParser
import DrillKit
import Evidence
import Foundation
import Machines

/// Runs drills without `swift test`.
struct Run: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        abstract: "Run drills and fidelity gates, and print their verdicts.",
        discussion: """
            Builds the lab if it is not in the cache. Then each case gets a freshly restored sandbox, as many \
            at once as this host has room for, and leaves the same evidence as under `swift test`. A case \
            that the provider cannot represent is listed as not run. With KEEP=1 a lab whose case did not \
            pass is held for you to look at.

            Exits 0 when a case was run and all that were run passed, 1 otherwise, 2 when none could begin.

            Examples:
              $ drillctl run VaultSeal --profile cluster
              $ drillctl run NodeKill --case pi2
              $ drillctl run Canary Idempotence
              $ drillctl run --one-each
            """)

    @Argument(help: "The drills and gates; all if none is named. `drillctl explain` lists them.") var drills:
        [String] =
            []
    @OptionGroup var cases: CaseChoice
    @Flag(help: "Only the first case of each drill.") var oneEach = false
    @OptionGroup var choice: ProfileChoice
    /// A game day names drill and cases in the variables that `Scripts/drill.sh` reads.
    @Flag(help: .private) var rowOfGameDay = false

    func run() async throws {
        let environment = try choice.environment()
        let variables = ProcessInfo.processInfo.environment
        var (chosen, gates) = try CaseSelection.casesAndGates(
            of: environment.profile,
            named: rowOfGameDay ? [String(variables["FILTER", default: ""].prefix { $0 != "/" })] : drills,
            matching: rowOfGameDay ? CaseSelection.names(in: variables["CASES", default: ""]) : cases.texts)
        if oneEach { chosen = chosen.filter { one in chosen.first { $0.drill == one.drill } == one } }
        let runnable = chosen.filter { environment.skipping($0) == nil }
        guard !runnable.isEmpty || !gates.isEmpty else {
            throw DrillError(
                "provider \(environment.provider.name) cannot represent any of these cases",
                next: chosen.first.flatMap(environment.skipping)?.command)
        }
        // A section or a row that is missing shows now, and not after the lab was built.
        for one in runnable { _ = try environment.plan(drill: one.drill, case: one.name) }
        try await environment.judge(runnable)

        let (folder, errors) = try await Interrupt.guarding("the run") { [chosen, gates] in
            let fixture = try await Supervisor.prepare(environment)
            let errors = await Self.drill(chosen, and: gates, on: fixture)
            return (try await CurrentRun.on(.verdicts).evidence(of: fixture).folder, errors)
        }
        let verdicts = try Self.report(folder)
        if errors > 0 || verdicts.contains(where: { $0.result != .passed }) { throw ExitStatus.no }
    }

    /// Prints the verdicts of a run, searches its evidence for secrets, and returns the verdicts.
    @discardableResult
    static func report(_ folder: URL) throws -> [Verdict] {
        let list = try VerdictList(run: folder)
        guard !list.verdicts.isEmpty else { throw ExitStatus.couldNot }
        print("\n" + list.table(color: Output.takesColor) + "evidence: \(folder.path)")
        var secrets = try Drillctl.parseAsRoot(["secrets", folder.path])
        try secrets.run()
        return list.verdicts
    }

    /// Runs all of them side by side; returns how many ended in an error instead of a verdict of their own.
    private static func drill(_ cases: [DrillCase], and gates: [FidelityGate], on fixture: DrillFixture) async
        -> Int
    {
        await withTaskGroup(of: Bool.self) { group in
            func add(_ name: String, _ body: @escaping @Sendable () async throws -> Void) {
                group.addTask {
                    do {
                        try await body()
                        return false
                    } catch {
                        let words = (try? fixture.redactor())?.redact("\(error)") ?? "it got no lab"
                        if !Task.isCancelled { tell("\(name): \(words)") }
                        return true
                    }
                }
            }
            for one in cases { add("\(one.drill) / \(one.name)") { _ = try await fixture.run(one) } }
            for gate in gates { add(gate.name) { _ = try await fixture.run(gate) } }
            return await group.reduce(0) { $0 + ($1 ? 1 : 0) }
        }
    }
}
