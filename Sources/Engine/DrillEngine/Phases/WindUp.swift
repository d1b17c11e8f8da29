import Basics
import Boundary
import DrillLab
import Evidence
import Judges
import Machines

/// The last phase: stops the probes and the clients, and records how the case ended.
struct WindUp: Phase {
    let cause = Verdict.Cause.check
    let error: (any Error)?

    func run(in lab: CaseContext, _ record: inout CaseRecord) async throws {
        record.ending = ending(of: record, isRefused: lab.draft.refusal != nil)
        await lab.probing.stop(in: lab, &record)
        await addLikelyCauses(in: lab, &record)
        await readBackIfEndedEarly(in: lab, &record)
        await lab.clients.abandon()
        if record.mayQuoteBackup { try lab.evidence.withholdOutputOfLedger(isLogged: false) }
        await lab.host.complete(&record.host)
        for shortage in lab.system.sandbox.memoryShortages { record.draft.note("\(shortage).") }
        // As when the keeper of a spare is killed. All checks then fail, and none says anything about the case.
        if !lab.system.sandbox.namespace.isOpen, record.cutOff == nil {
            record.ending = .unproven(.cutOff, "the sandbox was ended from outside")
        }
        // The case may have created new secrets, which the logs must hide.
        lab.learnSecrets()
    }

    private func readBackIfEndedEarly(in lab: CaseContext, _ record: inout CaseRecord) async {
        let hasFailedAfterFault = record.confirmed != nil && error != nil
        let hasBegunChange = record.injected != nil
        let mayHaveLostWrites = record.isDrill ? hasFailedAfterFault : hasBegunChange
        let wasAlreadyReadBack = !record.ledger.readings.isEmpty
        guard mayHaveLostWrites, !wasAlreadyReadBack else { return }
        if await lab.clients.readBackBrokenLab() { try? ReadBack.recordReading(.broken, in: lab, &record) }
    }

    private func addLikelyCauses(in lab: CaseContext, _ record: inout CaseRecord) async {
        guard let ending = record.ending, ending.result == .failed, let confirmedAt = record.confirmed,
            !record.mayQuoteBackup
        else { return }
        let failure = ending.reason.withoutQuoteMarks
        for cause in await lab.system.likelyCauses(of: failure, since: lab.now - confirmedAt) {
            record.draft.advise(cause.asQuote)
        }
    }

    /// Returns the reason to record for a case that ended early; nil if no reason needs to be recorded.
    private func ending(of record: CaseRecord, isRefused: Bool) -> Objection? {
        guard let error else { return record.ending }
        // When the user interrupts a run, all sandboxes are closed. Any error at that time counts as a cancellation.
        let reportedError: any Error = OpenSandboxes.areClosing ? CancellationError() : error
        let thrown = Objection(reportedError, cause: isRefused ? .start : cause)
        let isInterrupted = thrown.cause == .cutOff
        if isInterrupted { return record.cutOff ?? thrown }
        return reasonToRecord(for: thrown, in: record)
    }

    /// Chooses the reason to record after a case has thrown an error; nil if the verdict already has its reason.
    private func reasonToRecord(for thrown: Objection, in record: CaseRecord) -> Objection? {
        // A drill's verdict always reports lost writes and crashing services, even if no reason is recorded.
        let alreadyInVerdict = Ruling.finalObjection(to: record)
        // The drill's test code may have caught a phase's error and thrown another one. The phase's error is the cause.
        if let errorOfPhase = record.ending {
            let wouldAppearTwice = errorOfPhase == alreadyInVerdict
            return wouldAppearTwice ? nil : errorOfPhase
        }
        // No phase has failed. Use the thrown error only if no lost write or crash explains the end of the case.
        return alreadyInVerdict == nil ? thrown : nil
    }
}
