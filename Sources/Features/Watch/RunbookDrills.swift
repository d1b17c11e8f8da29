import DrillEngine
import DrillLab
import DrillManifest
import DrillRunner
import Evidence
import Foundation
import Machines
import Runbooks

/// Checks a saved runbook and drills its edited sections, each in a second sandbox, so that the standing lab stays intact.
actor RunbookDrills {
    private let fixture: DrillFixture
    private let report: @Sendable (WatchEvent) -> Void
    /// The version that edits are compared with: the runbook at the start, or the last one whose edited sections all passed.
    private var settled: Runbook?
    private var work: Task<Void, Never>?
    private let spare = SpareSandbox(purpose: "ready for the next saved section")
    /// The profile for which to restore a spare sandbox, as soon as the standing lab is idle.
    private var wanted: Profile?
    /// The profile of the last spare sandbox, which is replaced when it expires.
    private var spared: Profile?
    private var labWasBusy = ContinuousClock.now

    init(settled: Runbook?, fixture: DrillFixture, report: @escaping @Sendable (WatchEvent) -> Void) {
        self.settled = settled
        self.fixture = fixture
        self.report = report
    }

    /// Starts to handle a save and returns at once; a drill of an earlier version is cancelled.
    ///
    /// - Parameter isQuiet: Whether to say nothing if there is neither a mistake nor anything to drill.
    func take(_ save: FileWatcher.Save, in profile: Profile, isQuiet: Bool) {
        work?.cancel()
        work = Task { [work] in
            await work?.value
            do {
                if try await follow(save, in: profile, isQuiet: isQuiet) { wantSpare(for: profile) }
            } catch {
                if !Task.isCancelled { report(WatchEvent(save.files, .invalid(of: error), since: save.time)) }
            }
        }
    }

    /// Ends a drill that runs, with its sandbox.
    func stop() async {
        work?.cancel()
        await work?.value
        await spare.discard()
    }

    /// Asks for a sandbox for the next saved section.
    func wantSpare(for profile: Profile) { wanted = profile.drills.isEmpty ? nil : profile }

    /// Starts to restore the spare sandbox once the lab has been idle for 3 s, if the host has room.
    ///
    /// That restore is cancelled when a save is applied to the lab.
    func tendSpare(isLabBusy: Bool) async {
        if isLabBusy { labWasBusy = .now }
        if await spare.isReady { spared = wanted.take() ?? spared }
        if await spare.hasExpired { wanted = wanted ?? spared.take() }
        guard let profile = wanted else { return }
        guard !isLabBusy else { return await spare.discard() }
        guard await !spare.isThere, labWasBusy.duration(to: .now) > .seconds(3) else { return }
        if let builder = try? await environment(of: profile, say: { _ in }).builder(), wanted != nil {
            await spare.prepare(fixture.checkpoint, of: profile, by: builder)
        }
        if await !spare.isThere { wanted = nil }
    }

    /// Ends the spare sandbox, because what is deployed in it is out of date.
    func discardSpare() async {
        wanted = nil
        await spare.discard()
    }

    private func environment(of profile: Profile, say: @escaping @Sendable (String) -> Void) throws
        -> DrillEnvironment
    {
        let first = fixture.environment
        return try DrillEnvironment(
            checkout: first.checkout, profile: profile, provider: first.provider, say: say)

    }

    /// Checks the runbook and drills its edited sections; returns whether there was a case to drill.
    private func follow(_ save: FileWatcher.Save, in profile: Profile, isQuiet: Bool) async throws -> Bool {
        let environment = fixture.environment
        let runbook = try profile.runbook()
        let rows = try RecoveryMap(contentsOf: environment.checkout.recoveryMap).rows(profile: profile.name)
        let edit = RunbookEdit(before: settled, now: runbook, rows: rows)
        let judgement = try await RunbookJudgement(
            of: runbook, rows: rows, profile: profile.knowledge(cache: environment.cache))
        try Task.checkCancellation()
        // Skip unchanged sections without a drill: a real runbook has many, and they would be reported at every save.
        let faulty = judgement.sections.filter {
            !$0.reasons.isEmpty && !($0.drills.isEmpty && edit.isUnchanged($0.title))
        }
        let blocked = Set(faulty.flatMap(\.drills))
        let cases = edit.cases(
            among: profile.drills.flatMap(\.cases).filter {
                environment.skipping($0) == nil && !blocked.contains($0.drill)
            })
        func say(_ outcome: WatchEvent.Outcome) { report(WatchEvent(save.files, outcome, since: save.time)) }
        if !faulty.isEmpty {
            var seen: Set<RunbookProblem> = []
            say(
                .invalid(
                    faulty.flatMap(\.reasons).filter { seen.insert($0).inserted }.map { "\($0)" }))
        }
        if !cases.isEmpty {
            say(.note("checked; drilling \(cases.map(\.title).joined(separator: "; ")) …"))
        } else if faulty.isEmpty, !isQuiet {
            say(.note("checked; no edited section has a case to drill here"))
        }
        if !cases.isEmpty { wanted = nil }
        var allPassed = blocked.isEmpty
        for one in cases {
            allPassed = try await drill(one, of: profile, savedAt: save.time) && allPassed
        }
        if allPassed { settled = runbook }
        return !cases.isEmpty
    }

    /// Drills a case from the checkpoint that the standing lab began with, and returns whether it passed.
    ///
    /// - Throws: `CancellationError`.
    private func drill(_ one: DrillCase, of profile: Profile, savedAt time: ContinuousClock.Instant)
        async throws -> Bool
    {
        let first = fixture.environment
        func redact(_ text: String) -> String {
            (try? fixture.redactor())?.redact(text) ?? "see its evidence"
        }
        do {
            let builder = try await environment(of: profile, say: first.say).builder()
            if await !spare.isThere, let obstacle = try await builder.obstacle() {
                throw DrillError(
                    "there is no room for a second sandbox", lastSeen: obstacle,
                    next: "stop `drillctl watch`, then run `drillctl run \(one.drill)`")
            }
            var beside = DrillFixture(
                environment: try environment(of: profile) { _ in }, builder: builder,
                checkpoint: fixture.checkpoint)
            beside.spare = spare
            // The gate ignores evidence under `.controls`. Each drill is its own run, since a run has one runbook text.
            let outcome = try await beside.run(one, in: CurrentRun(.controls))
            try Task.checkCancellation()
            guard case .ran(let verdict, let evidence) = outcome else { return false }
            let folder = first.checkout.relativePath(of: evidence.folder.path)
            report(
                WatchEvent(
                    one.title, .drilled(verdict.result, reason: redact(verdict.reason), evidence: folder),
                    since: time))
            return verdict.result == .passed
        } catch {
            try Task.checkCancellation()
            report(WatchEvent(one.title, .note("NOT DRILLED: \(redact("\(error)"))")))
            return false
        }
    }
}

extension DrillCase {
    fileprivate var title: String { "\(drill) / \(name)" }
}
