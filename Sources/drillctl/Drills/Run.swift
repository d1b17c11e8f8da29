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
        try await Self.check(runnable, in: environment)
        if try await !Self.passes(chosen, and: gates, in: environment) { throw ExitStatus.no }
    }

    /// Throws for a section or a row that is missing or wrong, which would else show only after the lab was built.
    static func check(_ cases: [DrillCase], in environment: DrillEnvironment) async throws {
        for one in cases { _ = try environment.plan(drill: one.drill, case: one.name) }
        try await environment.judge(cases)
    }

    /// Runs cases and gates as one run, and prints their verdicts.
    ///
    /// - Parameter stopsEarly: Whether the first that does not pass cuts the others off.
    static func passes(
        _ cases: [DrillCase], and gates: [FidelityGate], in environment: DrillEnvironment,
        stopsEarly: Bool = false
    ) async throws -> Bool {
        let (folder, passed) = try await Interrupt.guarding("the run") {
            let (fixture, run) = (try await Supervisor.prepare(environment), CurrentRun(.verdicts))
            let passed = await drill(cases, and: gates, on: fixture, in: run, stopsEarly: stopsEarly)
            return (try await run.evidence(of: fixture).folder, passed)
        }
        return try report(folder).allSatisfy { $0.result == .passed } && passed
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

    /// Runs all of them side by side; returns whether none has ended in an error or in another verdict than passed.
    private static func drill(
        _ cases: [DrillCase], and gates: [FidelityGate], on fixture: DrillFixture, in run: CurrentRun,
        stopsEarly: Bool
    ) async -> Bool {
        await withTaskGroup(of: Bool.self) { group in
            func add(_ name: String, _ body: @escaping @Sendable () async throws -> Verdict?) {
                group.addTask {
                    do {
                        return try await body().map { $0.result == .passed } ?? true
                    } catch {
                        let words = (try? fixture.redactor())?.redact("\(error)") ?? "it got no lab"
                        if !Task.isCancelled { tell("\(name): \(words)") }
                        return false
                    }
                }
            }
            for one in cases {
                add("\(one.drill) / \(one.name)") {
                    if case .ran(let verdict, _) = try await fixture.run(one, in: run) {
                        verdict
                    } else {
                        nil
                    }
                }
            }
            for gate in gates { add(gate.name) { try await fixture.run(gate, in: run).verdict } }
            var passed = true
            for await one in group where !one {
                passed = false
                if stopsEarly { group.cancelAll() }
            }
            return passed
        }
    }
}
