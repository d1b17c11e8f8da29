import Evidence
import Foundation
import Judges
import Surveys

/// Makes one real thing go wrong, and records how many seconds of writes each store may lose to it.
///
/// Times count from a case's first fault, and not from a relapse.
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
        record.draft.ledger.concededSeconds.merge(
            isRelapse ? fault.allowedLoss : allowedLoss(at: moment, record)
        ) { $1 }
        guard !isRelapse else { return }
        record.injected = moment
        record.injectedAt = Date(timeIntervalSinceNow: moment - lab.now)
        record.confirmed = nil
        lab.probing.start(in: lab)
    }

    private func allowedLoss(at moment: Double, _ record: CaseRecord) -> [String: Double] {
        var seconds = fault.allowedLoss
        for store in record.rules?.discards ?? [] where seconds[store] == nil { seconds[store] = 0 }
        for store in record.rules?.lagging ?? [] { seconds[store] = moment }
        for store in backup?.stores ?? [] { seconds[store] = record.backedUp.map { moment - $0 } }
        return seconds
    }
}

/// Sees the fault from another vantage than the injector's, and what it has hit.
struct Confirm: Phase {
    let cause = Verdict.Cause.fault
    let fault: any FaultInjector
    /// The backup that runs once more while the damage is there, in a case that is found late.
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
            // The clients go on writing while the files are read.
            try lab.clients.prompt(since: moment)
            await lab.trace(\.afterFault, &record)
            try await lab.clients.tryEveryStore(broken: injected, since: moment) { lab.now }
        }
        if isEnforced, let busy = await (fault as? any RecheckedFault)?.awaitReactions() {
            record.draft.note("The section began while \(busy).")
        }
        if let lateBackup { try await backUpTheDamage(lateBackup, in: lab, &record) }
        if isEnforced || lateBackup != nil { record.draft.addWait(lab.now - moment) }
    }

    private func backUpTheDamage(_ backup: Scenario.Backup, in lab: CaseLab, _ record: inout CaseRecord)
        async throws
    {
        lab.say("taking a backup of the damaged lab")
        var seen = "it succeeded"
        do { try await backup.take() } catch {
            try Task.checkCancellation()
            seen = "it failed, which is allowed while the lab is damaged: \(record.shown("\(error)".brief))"
        }
        record.draft.add(.init(name: "backup after the fault", holds: true, seen: seen))
    }
}

extension Verdict {
    /// Notes seconds for which the drill itself has held the recovery up.
    mutating func addWait(_ seconds: Double) {
        waitedSeconds = (((waitedSeconds ?? 0) + seconds) * 1000).rounded(.down) / 1000
    }
}
