import ArgumentParser
import DrillEngine
import DrillLab
import DrillManifest
import DrillRunner
import Evidence
import Foundation
import GameDay
import Machines
import ProjectSetup
import Report
import Runbooks

/// Runs every drill of every profile and prints a summary.
struct GameDayCommand: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "gameday",
        abstract: "Run every drill of every profile, and print a summary.",
        discussion: """
            Runs the drills of RECOVERY_MAP.md profile by profile, the longest cases first. Each case \
            runs on the fastest provider that supports it. At the end, even after failures, it prints \
            one line for each section, also for the waived ones, and the table of all data, writes one report and metrics.prom, checks the evidence chain and searches its output \
            for secrets. It does not edit RECOVERY_MAP.md, since the gate ignores drills run in a tree with \
            uncommitted changes.

            Ctrl-C stops the lab and keeps the evidence. The next start resumes, even after a crash, and \
            skips the cases that already passed or failed. It starts over, and says so, if the commit, the \
            harness, a runbook, a profile's files or the map changed, or if three days have passed.

            Exits 0 when every case passed. Exits 1 when a case did not pass, a section has neither a drill nor a valid waiver, the backups have a gap, or the \
            evidence has a secret or a broken chain. \
            Exits 2 when the game day could not run.

            Examples:
              $ drillctl gameday --bad-night
              $ drillctl gameday --profile cluster --provider containers
            """)

    @Flag(help: "Start over instead of resuming an unfinished game day.") var new = false
    @Flag(help: "Also run each case when it is found late, started over and struck twice.") var badNight =
        false
    @Option(help: ArgumentHelp("Only the drills of this profile.", valueName: "name")) var profile: String?
    @Option(
        help: ArgumentHelp(
            "Use only containers, or only qemu. Cases that need the other one are listed as not run.",
            valueName: "name"))
    var provider: String?
    @OptionGroup var output: OutputChoice

    func run() async throws {
        // Two game days at once would share their verdicts. A lock is needed, since the first may not be on record yet.
        let store = Verdicts.store
        let name = "gameday-\(SourceDigest.of(content: Data(store.root.path.utf8)).prefix(12))"
        guard try await RunFolders.open().alone(name, { try await holdAndPublish(in: store) }) != nil else {
            throw DrillError(
                "another game day still runs in \(store.root.path)",
                next: "wait until it finishes, or stop it")
        }
    }

    /// A game day that cannot run must show in the metrics too.
    private func holdAndPublish(in store: EvidenceStore) async throws {
        var metrics = GameDayMetrics()
        let file = GameDayShelf(of: store).metrics
        do {
            try await hold(in: store, filling: &metrics)
        } catch {
            if FileManager.default.fileExists(atPath: store.root.path) { try? metrics.write(to: file) }
            throw error
        }
        metrics.hasPassed = true
        try metrics.write(to: file)
    }

    private func hold(in store: EvidenceStore, filling metrics: inout GameDayMetrics) async throws {
        let checkout = try Checkout.forRun()
        if await Commit(of: checkout).dirty {
            tell("uncommitted changes: the gate will ignore this game day unless you commit first")
        }
        var plan = try plan(of: checkout)
        let undrilled = try MapCommand.check(of: checkout).undrilled().filter {
            profile == nil || $0.profile == profile
        }
        let shelf = GameDayShelf(of: store)
        let profiles = try plan.profiles.map { try checkout.profile(named: $0) }
        for profile in profiles where badNight {
            plan.variants[profile.name] = profile.drills.flatMap(\.cases).flatMap(\.variants)
        }
        if let provider { plan.use(only: try Providers.named(provider), for: profiles) }
        let binding = try await GameDayBinding(of: checkout, plan: plan, profiles: profiles)
        let last = new ? try? shelf.latest() : try shelf.latest()
        let start = try GameDayStart(after: last, binding: binding, isNew: new)
        if let reason = start.reason { tell(reason) }
        let session = GameDaySession(
            plan, of: profiles, on: Providers.all, in: store, say: DrillEnvironment.announce
        ) {
            selection, settings in
            let runner = try Runner(selection, in: DrillEnvironment(settings: settings.forRun()))
            return try await runner.withoutFaultyDrills()?.drillAll() ?? []
        }
        let ended: GameDayState
        do {
            ended = try await Interrupt.guarding("the game day's lab") { try await session.hold(start.state) }
        } catch let code as ExitCode where code.rawValue > 128 {
            tell(
                "the evidence is kept; resume with: \(checkout.advice("gameday", inClone: "gameday"))"
            )
            throw code
        }
        for words in ended.problems ?? [] { tell(words) }
        let folder = shelf.folder(of: ended)
        let board = try GameDayBoard(ended, in: store)
        let data = try await Interrupt.guarding("the reading of the backups") { [plan] in
            try await dataTables(of: checkout, plan, board)
        }
        metrics.data = data
        metrics.cases = plan.cases.filter { !plan.leftOut.contains($0) }.map {
            ($0.profile, $0.drill, $0.name, board.verdict(of: $0))
        }
        // Each of these runs even if another one failed, so that one error does not hide the other results.
        let results = [
            Result { try close(board, plan, store, data: data, undrilled: undrilled, folder: folder) },
            Result {
                try ask(["secrets", folder.path] + board.runs.map { store.root.appending(path: $0).path })
            },
            Result { try ask(["verify"]) },
        ]
        print("to record the verdicts: drillctl map update, then commit RECOVERY_MAP.md")
        for case .failure(let error) in results { tell("\(error)") }
        let wereWell = results.compactMap { try? $0.get() }
        if wereWell.count < results.count { throw ExitStatus.couldNot }
        // Mark it as finished only now, so that the next start redoes a failed report or check without drilling again.
        try shelf.finish(ended)
        if wereWell.contains(false) || ended.problems != nil { throw ExitStatus.no }
    }

    /// Plans the game day from the map's rows: those of `--profile`, or else all.
    private func plan(of checkout: Checkout) throws -> GameDayPlan {
        if let profile { _ = try checkout.folder(ofProfile: profile) }
        let map = try RecoveryMap(contentsOf: checkout.recoveryMap)
        let rows = map.rows.filter { profile == nil || $0.profile == profile }
        let known = checkout.profileNames
        if let row = rows.first(where: { !known.contains($0.profile) }) {
            throw DrillError(
                "\(map.name):\(row.line): there is no profile \(row.profile)",
                next: "remove or correct the rows that `drillctl map check` names")
        }
        return GameDayPlan(rows)
    }

    /// The table of all data for each profile, unless it has drills of which none could run.
    private func dataTables(of checkout: Checkout, _ plan: GameDayPlan, _ board: GameDayBoard) async throws
        -> [DataTable]
    {
        let environments = try (profile.map { [$0] } ?? checkout.profileNames).map {
            try DrillEnvironment(settings: Settings.current.with(profile: $0, provider: provider).forRun())
        }
        // Built-in clusters come first, since the other labs are asked whether their jobs save those databases.
        let clusters = environments.filter { $0.profile.manifest.base != nil }
        var tables: [DataTable] = []
        for environment in clusters + environments.filter({ $0.profile.manifest.base == nil }) {
            let cases = plan.cases.filter { $0.profile == environment.profile.name }
            let verdicts = cases.compactMap(board.verdict)
            guard cases.isEmpty || !verdicts.isEmpty else { continue }
            let databases =
                environment.profile.manifest.base == nil ? tables.flatMap(\.databasesOfStandIn) : []
            tables.append(try await DataTable.seen(in: environment, verdicts: verdicts, adding: databases))
        }
        return DataTable.joined(tables)
    }

    /// Runs another command of this program; returns false if its answer is no.
    private func ask(_ command: [String]) throws -> Bool {
        var command = try Drillctl.parseAsRoot(command)
        do {
            try command.run()
            return true
        } catch let code as ExitCode where code == ExitStatus.no {
            return false
        }
    }

    /// Prints a summary by section and writes the report; returns whether every case and all backups passed.
    private func close(
        _ board: GameDayBoard, _ plan: GameDayPlan, _ store: EvidenceStore, data: [DataTable],
        undrilled: [UndrilledSection], folder: URL
    ) throws -> Bool {
        let closing = GameDayClosing(plan, board, data: data, undrilled: undrilled)
        print("\n" + Table.columns([GameDayClosing.heads] + closing.lines) + "\n")
        for table in data {
            if let text = table.text { print("The data of profile \(table.profile):\n\(text)\n") }
        }
        guard !board.runs.isEmpty else {
            throw DrillError("the game day has run no case", next: "fix the errors above")
        }
        let report = folder.appending(path: "report.html")
        let alerts = undrilled.map { "Profile \($0.profile) has not drilled \"\($0.title)\": \($0.reason)." }
        try RunReport(runs: board.runs, asked: plan.cases, in: store).html(data: data, alerts: alerts)
            .write(to: report, atomically: true, encoding: .utf8)
        print("report: \(report.path)")
        return closing.allPassed
    }
}
