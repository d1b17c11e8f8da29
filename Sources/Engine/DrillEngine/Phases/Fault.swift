import Basics
import DrillLab
import DrillManifest
import Evidence
import Judges
import Surveys

/// Injects the fault, and records how many seconds of writes each store may lose.
struct Inject: Phase {
    let cause = Verdict.Cause.fault
    let fault: any FaultInjector
    var backup: Scenario.Backup?

    func run(in lab: CaseContext, _ record: inout CaseRecord) async throws {
        record.draft.fault = .init(kind: fault.kind, target: fault.target)
        let moment = try await inject(in: lab, &record)
        record.draft.ledger.concededSeconds.merge(allowedLoss(at: moment, record)) { _, new in new }
        record.injected = moment
        record.confirmed = nil
        lab.probing.start(in: lab)
    }

    /// Returns the moment when the injection began, in seconds since the start of the case.
    private func inject(in lab: CaseContext, _ record: inout CaseRecord)
        async throws -> Double
    {
        let name = "\(fault.kind) on \(fault.target)"
        try await unprovenOnError(cause, "\(name) could not be prepared") { try await fault.prepare() }
        let isFirstFault = record.injected == nil
        if isFirstFault { await lab.trace(\.beforeFault, &record) }
        let moment = try lab.mark(
            .inject(.init(fault: fault.kind, target: fault.target, detail: "from steady state")))
        lab.host.noteFault()
        lab.say("injecting \(name)")
        try await unprovenOnError(cause, "\(name) could not be injected") { try await fault.inject() }
        return moment
    }

    /// Returns, for each store, how many seconds of writes from before the fault it may lose.
    ///
    /// - Parameter moment: The time of the fault, in seconds since the start of the case.
    private func allowedLoss(at moment: Double, _ record: CaseRecord) -> [String: Double] {
        var seconds = fault.allowedLoss
        // These stores may lose only writes from after the fault. The entry of 0 s marks them as stores that the
        // section will restore.
        for store in record.rules?.discards ?? [] where seconds[store] == nil { seconds[store] = 0 }
        // A store that fails over to a delayed replica may lose any write from before the fault.
        for store in record.rules?.lagging ?? [] { seconds[store] = moment }
        // A store that is restored from the backup may lose the writes since that backup.
        for store in backup?.stores ?? [] { seconds[store] = record.backedUp.map { moment - $0 } }
        return seconds
    }
}

/// Checks that the fault has taken effect, and records which stores and files it has damaged.
///
/// The check is made from another place than the one where the fault was injected.
struct Confirm: Phase {
    let cause = Verdict.Cause.fault
    let fault: any FaultInjector
    /// A backup to take after the fault, as if nobody had noticed the damage yet.
    ///
    /// It is nil except in the bad-night variant "found late".
    var lateBackup: Scenario.Backup?

    func run(in lab: CaseContext, _ record: inout CaseRecord) async throws {
        let seen = try await unprovenOnError(.notConfirmed, "the fault was not confirmed") {
            try await fault.confirm()
        }
        let moment = try lab.mark(
            .confirmed(.init(fault: fault.kind, target: fault.target, vantage: fault.vantage, seen: seen)))
        lab.probing.faultIsConfirmed()
        lab.say("the fault is confirmed", seen: seen)
        record.confirmed = moment
        record.draft.fault = .init(
            kind: fault.kind, target: fault.target, confirmed: true, seen: seen.asQuote)
        try await workBeforeSection(confirmedAt: moment, in: lab, &record)
    }

    /// Does the drill's own work between the fault and the runbook's first step, which does not count as recovery time.
    private func workBeforeSection(
        confirmedAt moment: Double, in lab: CaseContext, _ record: inout CaseRecord
    )
        async throws
    {
        let judgesDamage = record.rules != nil
        guard judgesDamage || lateBackup != nil else { return }
        if judgesDamage { try await observeDamage(confirmedAt: moment, in: lab, &record) }
        if let lateBackup { try await backUpTheDamage(lateBackup, in: lab, &record) }
        record.draft.addWait(lab.now - moment)
    }

    /// Also waits for automatic reactions to the fault, which in production would happen before an operator begins.
    private func observeDamage(confirmedAt moment: Double, in lab: CaseContext, _ record: inout CaseRecord)
        async throws
    {
        if let injected = record.injected {
            try lab.clients.prompt(since: moment)
            await lab.trace(\.afterFault, &record)
            try await lab.clients.tryEveryStore(broken: injected, since: moment) { lab.now }
        }
        if let unfinishedReaction = await fault.rechecked?.awaitReactions() {
            record.draft.note("The section began while \(unfinishedReaction).")
        }
    }

    /// Takes a backup of the damaged lab, and records the result; a failure of this backup does not fail the case.
    private func backUpTheDamage(_ backup: Scenario.Backup, in lab: CaseContext, _ record: inout CaseRecord)
        async throws
    {
        lab.say("taking a backup of the damaged lab")
        var seen = "it succeeded"
        do { try await backup.take() } catch {
            try Task.checkCancellation()
            let shownError = record.shown("\(error)".brief)
            seen = "it failed, which is allowed while the lab is damaged: \(shownError)"
        }
        record.draft.add(.init(name: "backup after the fault", holds: true, seen: seen))
    }
}

extension Verdict {
    /// Adds seconds by which the drill itself delayed the recovery; they do not count as recovery time.
    mutating func addWait(_ seconds: Double) {
        let total = (waitedSeconds ?? 0) + seconds
        let wholeMilliseconds = (total * 1000).rounded(.down)
        waitedSeconds = wholeMilliseconds / 1000
    }
}
