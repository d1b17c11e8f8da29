import Evidence
import Judges
import Machines

/// The last phase: stops the probes and the clients, and records how the case ended.
struct WindUp: Phase {
    let cause = Verdict.Cause.check
    /// The error that the body of the drill threw, if any.
    let error: (any Error)?

    /// Records how the case has ended, and stops the probes and the clients.
    func run(in lab: CaseLab, _ record: inout CaseRecord) async throws {
        record.ending = ending(of: record, isRefused: lab.draft.refusal != nil)
        await lab.probing.stop(in: lab, &record)
        await addLikelyCauses(in: lab, &record)
        await readBackIfEndedEarly(in: lab, &record)
        await lab.clients.abandon()
        if record.mayQuoteBackup { try lab.clients.withholdOutput() }
        // Record how the host has disturbed the case.
        await lab.host.complete(&record.host)
        for shortage in lab.system.sandbox.memoryShortages { record.draft.note("\(shortage).") }
        lab.learnSecrets()
    }

    /// Tries to read the writes back after a case has ended early, to see whether any are lost.
    private func readBackIfEndedEarly(in lab: CaseLab, _ record: inout CaseRecord) async {
        let hasFailedAfterFault = record.confirmed != nil && error != nil
        let hasBegunChange = record.injected != nil
        let mayHaveLostWrites = record.isDrill ? hasFailedAfterFault : hasBegunChange
        guard mayHaveLostWrites, lab.system is any ProbedSystem, record.ledger.readings.isEmpty else {
            return
        }
        if await lab.clients.readBackBrokenLab() { try? ReadBack.recordReading(.broken, in: lab, &record) }
    }

    /// Adds the likely causes of a failure to the verdict as advice.
    private func addLikelyCauses(in lab: CaseLab, _ record: inout CaseRecord) async {
        guard let ending = record.ending, ending.result == .failed, let began = record.confirmed,
            !record.mayQuoteBackup, let system = lab.system as? any ProbedSystem
        else { return }
        for cause in await system.likelyCauses(of: ending.reason, since: lab.now - began) {
            record.draft.advise(cause)
        }
    }

    /// Returns the new value of `record.ending`: why the case ended early.
    ///
    /// - Parameter isRefused: Whether the case was not allowed to begin, for example because its sandbox is not isolated.
    private func ending(of record: CaseRecord, isRefused: Bool) -> Objection? {
        guard let error else { return record.ending }
        // An interrupted run closes all sandboxes. The errors from that count as a cancellation.
        let reportedError: any Error = OpenSandboxes.areClosing ? CancellationError() : error
        let thrown = Objection(reportedError, cause: isRefused ? .start : cause)
        let isInterrupted = thrown.cause == .cutOff
        if isInterrupted { return record.cutOff ?? thrown }
        // `Ruling` finds some objections in the record by itself, such as lost writes. Return nil for those.
        let foundByRuling = Ruling.finalObjection(to: record)
        // A phase's error wins over `thrown`, because the drill's body may have caught it and thrown another.
        if let errorOfPhase = record.ending { return errorOfPhase == foundByRuling ? nil : errorOfPhase }
        return foundByRuling == nil ? thrown : nil
    }
}
