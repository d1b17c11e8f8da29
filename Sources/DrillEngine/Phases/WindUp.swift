import Evidence
import Judges
import Machines

/// Stops the probes and the clients, and records how the case ended and how the host disturbed it.
struct WindUp: Phase {
    let cause = Verdict.Cause.check
    /// The error that the body of the drill threw, if any.
    let error: (any Error)?

    /// Records how the case has ended, stops the probes and the clients, and notes how the host has disturbed the case.
    func run(in lab: CaseLab, _ record: inout CaseRecord) async throws {
        record.ending = ending(of: record, isRefused: lab.draft.refusal != nil)
        await lab.probing.stop(in: lab, &record)
        await addLikelyCauses(in: lab, &record)
        await readBackIfEndedEarly(in: lab, &record)
        await lab.clients.abandon()
        if record.mayQuoteBackup { try lab.clients.withholdOutput() }
        await lab.host.complete(&record.host)
        for shortage in lab.system.sandbox.memoryShortages { record.draft.note("\(shortage).") }
        lab.learnSecrets()
    }

    /// Tries to read the writes back if the case has ended before it did that, because this may still show a loss.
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

    /// Returns the objection to store as the case's ending; nil if there is none, or if `Ruling` finds it by itself.
    ///
    /// A phase's error is already in `record.ending`. It counts even if the drill's body caught it, or threw another error.
    ///
    /// - Parameter isRefused: Whether the case was not allowed to begin, for example because its sandbox is not isolated.
    private func ending(of record: CaseRecord, isRefused: Bool) -> Objection? {
        guard let error else { return record.ending }
        // All sandboxes are closed when the run is interrupted. An error during that time says nothing about the runbook.
        let reportedError: any Error = OpenSandboxes.areClosing ? CancellationError() : error
        let thrown = Objection(reportedError, cause: isRefused ? .start : cause)
        let isInterrupted = thrown.cause == .cutOff
        if isInterrupted { return record.cutOff ?? thrown }
        // Some objections, such as lost writes, follow from the facts in the record. `Ruling` derives them again for the
        // verdict, so they are not also stored as the ending.
        let derived = Ruling.finalObjection(to: record)
        if let errorOfPhase = record.ending { return errorOfPhase == derived ? nil : errorOfPhase }
        return derived == nil ? thrown : nil
    }
}
