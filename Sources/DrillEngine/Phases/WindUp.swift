import Evidence
import Judges
import Machines

/// Stops the probes and the clients, and records how the case ended and how the host disturbed it.
struct WindUp: Phase {
    let cause = Verdict.Cause.check
    /// The error that the body of the drill threw, if any.
    let error: (any Error)?

    func run(in lab: CaseLab, _ record: inout CaseRecord) async throws {
        record.ending = ending(of: record, isRefused: lab.draft.refusal != nil)
        await lab.probing.stop(in: lab, &record)
        await addLikelyCauses(in: lab, &record)
        let mayHaveLostWrites =
            record.isDrill ? record.confirmed != nil && error != nil : record.injected != nil
        // If the case ended early, the writes have not been read back. Try that now, because it may still show a loss.
        if mayHaveLostWrites, lab.system is any ProbedSystem, record.ledger.readings.isEmpty,
            await lab.clients.readBackBrokenLab()
        {
            try? ReadBack.recordReading(.broken, in: lab, &record)
        }
        await lab.clients.abandon()
        if record.mayQuoteBackup { try lab.clients.withholdOutput() }
        await lab.host.complete(&record.host)
        for shortage in lab.system.sandbox.memoryShortages { record.draft.note("\(shortage).") }
        lab.learnSecrets()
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

    /// Chooses the objection that ended the case.
    ///
    /// A phase's error counts even if the body of the drill caught it, or threw another error.
    private func ending(of record: CaseRecord, isRefused: Bool) -> Objection? {
        guard let error else { return record.ending }
        // All sandboxes are closed when the run is interrupted. An error during that time says nothing about the runbook.
        let reportedError: any Error = OpenSandboxes.areClosing ? CancellationError() : error
        let thrown = Objection(reportedError, cause: isRefused ? .start : cause)
        // An interruption of the run takes priority over all other endings.
        guard thrown.cause != .cutOff else { return record.cutOff ?? thrown }
        // Some objections, such as lost writes, follow from the facts in the record. `Ruling` derives them again for the
        // verdict, so they are not also stored as the ending.
        let finalObjection = Ruling.finalObjection(to: record)
        guard let ending = record.ending else { return finalObjection == nil ? thrown : nil }
        return ending == finalObjection ? nil : ending
    }
}
