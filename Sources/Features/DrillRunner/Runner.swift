import Apply
package import DrillEngine
import DrillLab
import DrillManifest
import Evidence
import Foundation
import Machines

/// Runs some cases of a profile, from selecting them to computing the exit status.
///
/// `drillctl run`, `swift test`, a game day and `gate --run` differ only in who chooses the cases and who calls them.
package struct Runner: Sendable {
    /// How a run has ended; the raw value is the exit status.
    package enum Status: Int32, Sendable {
        case passed
        /// A case did not pass or has no verdict, or the evidence may contain a secret.
        case notPassed
        /// No case could begin.
        case nothingRan
    }

    /// Finds or builds the lab's checkpoint.
    package typealias Preparation = @Sendable (DrillEnvironment) async throws -> DrillFixture

    package let environment: DrillEnvironment
    package let chosen: Selection.Chosen
    package let run: CurrentRun
    private let fixture = Once<DrillFixture>()

    package init(
        _ chosen: Selection.Chosen, in environment: DrillEnvironment,
        as run: CurrentRun = CurrentRun(.verdicts)
    ) {
        self.chosen = chosen
        self.environment = environment
        self.run = run
    }

    /// Chooses the cases; nothing is built or started yet.
    ///
    /// - Throws: `DrillError` for a name that matches nothing.
    package init(
        _ selection: Selection, in environment: DrillEnvironment, as run: CurrentRun = CurrentRun(.verdicts)
    ) throws {
        try environment.settings.checkSwitches(["KEEP", "DRILL_SPARE"])
        let chosen = try selection.choose(from: environment.profile, in: environment.checkout)
        self.init(chosen, in: environment, as: run)
    }

    /// Throws for mistakes that would otherwise show only after the lab is built: a missing or wrong runbook section or map
    /// row, or a provider that can run none of the cases.
    package func check() async throws {
        guard !environment.profile.drills.isEmpty || !chosen.gates.isEmpty else {
            throw DrillError(
                "profile \(environment.profile.name) has no drills", next: "add `drills` to its profile.yml")
        }
        let runnable = chosen.cases.filter { environment.skipping($0) == nil }
        guard !runnable.isEmpty || !chosen.gates.isEmpty else {
            if let reason = chosen.cases.compactMap(environment.skipping).first?.reason {
                throw DrillError("none of these variants applies", lastSeen: reason)
            }
            throw DrillError(
                "provider \(environment.provider.name) cannot run any of these cases",
                next: chosen.cases.first.flatMap(environment.skipping)?.command)
        }
        try await Reporter.shared.preparing("checking the runbook") {
            for one in runnable { _ = try environment.plan(drill: one.drill, case: one.plain.name) }
            try await environment.judge(runnable)
        }
    }

    /// Leaves out each drill that ``check()`` refuses, and says why; nil if none is left.
    package func withoutFaultyDrills() async throws -> Runner? {
        var cases = chosen.cases
        for drill in chosen.names {
            let own = Selection.Chosen(cases: cases.filter { $0.drill == drill })
            do { try await Runner(own, in: environment).check() } catch  where !Task.isCancelled {
                Reporter.shared.tell("\(environment.profile.name) \(drill): \(error)")
                cases.removeAll { $0.drill == drill }
            }
        }
        return cases.isEmpty ? nil : Runner(Selection.Chosen(cases: cases), in: environment, as: run)
    }

    /// The prepared lab, for callers that run the cases one by one; the first call prepares it for all of them.
    package func lab() async throws -> DrillFixture {
        try await fixture.value { [environment] in try await environment.prepare() }
    }

    /// Starts all cases and gates in their order, as many at once as the host has room for.
    ///
    /// - Parameter stopsEarly: Whether the first case or gate that does not pass cancels the others.
    /// - Returns: The titles of the cases and gates that threw an error, which their verdicts may not show.
    package func drillAll(
        stopsEarly: Bool = false, preparing prepare: Preparation = { try await $0.prepare() }
    )
        async throws -> [String]
    {
        var prepared = try await prepare(environment)
        prepared.observesAgain = !chosen.gates.isEmpty
        let lab = prepared
        let run = run
        let thrown = await withTaskGroup(of: (hasPassed: Bool, thrown: String?).self) { group in
            func add(_ name: String, _ body: @escaping @Sendable () async throws -> Verdict.Result) async {
                let (untilQueued, queueing) = AsyncStream<Never>.makeStream()
                group.addTask {
                    defer { queueing.finish() }
                    do {
                        let result = try await RunFolders.$onQueueing.withValue(
                            queueing.finish, operation: body)
                        return (result == .passed, nil)
                    } catch {
                        guard !Task.isCancelled else { return (false, nil) }
                        let words =
                            (try? lab.redactor())?.redact("\(error)") ?? "no lab could be started for it"
                        Reporter.shared.tell("\(name): \(words)")
                        return (false, name)
                    }
                }
                for await _ in untilQueued {}
            }
            for one in chosen.cases {
                await add("\(one.drill) / \(one.name)") {
                    guard case .ran(let verdict, _) = try await lab.run(one, in: run) else { return .passed }
                    return verdict.result
                }
            }
            for gate in chosen.gates {
                await add(gate.name) { try await lab.check(gate, in: run).verdict.result }
            }
            var thrown: [String] = []
            for await ending in group where !ending.hasPassed {
                if let name = ending.thrown { thrown.append(name) }
                if stopsEarly { group.cancelAll() }
            }
            return thrown
        }
        // Write the JUnit file here too, because a game day calls this and never calls `conclude`.
        if let folder = run.folders?.evidence {
            try JUnitSuite(VerdictList(run: folder), of: environment.profile.name, missing: []).write(
                into: folder)
        }
        return thrown
    }

    /// Prints the table of verdicts, writes them as JUnit, and searches the evidence for secrets.
    ///
    /// - Parameter expectsAll: Whether each chosen case must have a verdict, or be listed as not run.
    package func conclude(expectsAll: Bool = true) throws -> Status {
        guard let (folder, secrets) = run.folders else { return .nothingRan }
        let list = try VerdictList(run: folder)
        guard !list.verdicts.isEmpty else { return .nothingRan }
        let takesColor = isatty(STDOUT_FILENO) == 1 && environment.settings.allowsColor
        let length: VerdictList.Length =
            switch Reporter.shared.level {
            case .brief: .brief
            case .verbose: .full
            case .quiet, .normal: .usual
            }
        print("\n" + list.withLocalOutput.table(color: takesColor, length: length), terminator: "")
        print("evidence: \(folder.path)".withoutControls)
        for one in list.cases where one.verdict.result != .passed {
            let log = LocalFiles(ofCase: one.folder).log.path
            if FileManager.default.fileExists(atPath: log) { print("output: \(log)".withoutControls) }
        }
        let missing = expectsAll ? Self.missing(of: chosen, in: list) : []
        try JUnitSuite(list, of: environment.profile.name, missing: missing).write(into: folder)
        let search = try SecretSearch(in: [folder], for: [secrets], readBy: environment.profile.secrets(in:))
        let names = missing.map { $0 == $1 ? $0 : "\($0) / \($1)" }
        if !names.isEmpty { print("no verdict: \(names.joined(separator: "; "))".withoutControls) }
        print(search.text.withoutEscapes)
        return list.verdicts.allSatisfy { $0.result == .passed } && search.findings.isEmpty && missing.isEmpty
            ? .passed : .notPassed
    }

    private static func missing(of chosen: Selection.Chosen, in list: VerdictList) -> [(
        drill: String, name: String
    )] {
        let listed = list.verdicts.map { [$0.drill, $0.case] } + list.skipped.map { [$0.drill, $0.case] }
        let cases = chosen.cases.filter { !listed.contains([$0.drill, $0.name]) }
        let gates = chosen.gates.filter { !list.verdicts.map(\.drill).contains($0.name) }
        return cases.map { ($0.drill, $0.name) } + gates.map { ($0.name, $0.name) }
    }
}
