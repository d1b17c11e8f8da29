import Evidence
import Foundation
import Judges
import Surveys

/// Injects the fault, and records how many seconds of writes each store may lose.
///
/// Some cases inject a second fault in the middle of the recovery, which is a relapse. Times still count from the first
/// fault.
struct Inject: Phase {
    let cause = Verdict.Cause.fault
    let fault: any FaultInjector
    var backup: Scenario.Backup?
    var isRelapse = false

    func run(in lab: CaseLab, _ record: inout CaseRecord) async throws {
        let name = "\(fault.kind) on \(fault.target)"
        if !isRelapse { record.draft.fault = .init(kind: fault.kind, target: fault.target) }
        try await provingNothing(cause, "\(name) could not be prepared") { try await fault.prepare() }
        if record.injected == nil { await lab.trace(\.beforeFault, &record) }
        let state = isRelapse ? "the middle of the recovery" : "steady state"
        let moment = try lab.mark(
            .inject(.init(fault: fault.kind, target: fault.target, detail: "from \(state)")))
        lab.say("injecting \(name)")
        try await provingNothing(cause, "\(name) could not be injected") { try await fault.inject() }
        let lossByStore = isRelapse ? fault.allowedLoss : allowedLoss(at: moment, record)
        record.draft.ledger.concededSeconds.merge(lossByStore) { _, new in new }
        guard !isRelapse else { return }
        record.injected = moment
        record.injectedAt = Date(timeIntervalSinceNow: moment - lab.now)
        record.confirmed = nil
        lab.probing.start(in: lab)
    }

    /// The allowed loss of each store in seconds, for a fault that is injected at `moment`.
    private func allowedLoss(at moment: Double, _ record: CaseRecord) -> [String: Double] {
        var seconds = fault.allowedLoss
        // These stores may lose the writes between the fault and the restore, but none from before the fault.
        for store in record.rules?.discards ?? [] where seconds[store] == nil { seconds[store] = 0 }
        // A store whose replica lags may lose its last writes. Any write since the start of the case may be among them.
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
    /// A backup to take while the lab is damaged, as if nobody had noticed the fault; only set in a `foundLate` variant.
    var lateBackup: Scenario.Backup?
    var isRelapse = false

    func run(in lab: CaseLab, _ record: inout CaseRecord) async throws {
        let seen = try await provingNothing(.notConfirmed, "the fault was not confirmed") {
            try await fault.confirm()
        }
        let moment = try lab.mark(
            .confirmed(.init(fault: fault.kind, target: fault.target, vantage: fault.vantage, seen: seen)))
        lab.probing.faultIsConfirmed()
        lab.say("the fault is confirmed", seen: seen)
        guard !isRelapse else { return }
        record.confirmed = moment
        record.draft.fault = .init(kind: fault.kind, target: fault.target, confirmed: true, seen: seen)
        await (fault as? any RecheckedFault)?.didConfirm()
        let isEnforced = record.rules?.areEnforced == true
        if isEnforced, let injected = record.injected {
            // Tell the clients to try each store now, so that they do that while `trace` reads the files.
            try lab.clients.prompt(since: moment)
            await lab.trace(\.afterFault, &record)
            try await lab.clients.tryEveryStore(broken: injected, since: moment) { lab.now }
        }
        if isEnforced, let busy = await (fault as? any RecheckedFault)?.awaitReactions() {
            record.draft.note("The section began while \(busy).")
        }
        if let lateBackup { try await backUpTheDamage(lateBackup, in: lab, &record) }
        // The work since the confirmation has delayed the section, and must not count as recovery time.
        if isEnforced || lateBackup != nil { record.draft.addWait(lab.now - moment) }
    }

    private func backUpTheDamage(_ backup: Scenario.Backup, in lab: CaseLab, _ record: inout CaseRecord)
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
