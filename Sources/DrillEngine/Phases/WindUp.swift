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
        // Record problems of the host that may have affected the case, such as a full disk or too little memory.
        await lab.host.complete(&record.host)
        for shortage in lab.system.sandbox.memoryShortages { record.draft.note("\(shortage).") }
        // The case may have created new secrets. Read them, so that they are removed from the logs.
        lab.learnSecrets()
    }

    /// Tries to read the writes back after a case has ended early, to see whether any are lost.
    private func readBackIfEndedEarly(in lab: CaseLab, _ record: inout CaseRecord) async {
        let hasFailedAfterFault = record.confirmed != nil && error != nil
        let hasBegunChange = record.injected != nil
        let mayHaveLostWrites = record.isDrill ? hasFailedAfterFault : hasBegunChange
        let wasAlreadyReadBack = !record.ledger.readings.isEmpty
        guard mayHaveLostWrites, lab.system is any ProbedSystem, !wasAlreadyReadBack else { return }
        if await lab.clients.readBackBrokenLab() { try? ReadBack.recordReading(.broken, in: lab, &record) }
    }

    /// Adds the likely causes of a failure to the verdict as advice.
    ///
    /// Nothing is added if the lab's output may contain data from a production backup.
    private func addLikelyCauses(in lab: CaseLab, _ record: inout CaseRecord) async {
        guard let ending = record.ending, ending.result == .failed, let confirmedAt = record.confirmed,
            !record.mayQuoteBackup, let system = lab.system as? any ProbedSystem
        else { return }
        for cause in await system.likelyCauses(of: ending.reason, since: lab.now - confirmedAt) {
            record.draft.advise(cause)
        }
    }

    /// Returns the reason why the case ended early.
    ///
    /// The result is nil if there is no such reason, or if `Ruling` will report the reason itself.
    ///
    /// - Parameter isRefused: Whether the case was not allowed to begin, for example because its sandbox is not
    ///   isolated.
    private func ending(of record: CaseRecord, isRefused: Bool) -> Objection? {
        guard let error else { return record.ending }
        // When the user interrupts a run, all sandboxes are closed. Any error at that time counts as a cancellation.
        let reportedError: any Error = OpenSandboxes.areClosing ? CancellationError() : error
        let thrown = Objection(reportedError, cause: isRefused ? .start : cause)
        let isInterrupted = thrown.cause == .cutOff
        if isInterrupted { return record.cutOff ?? thrown }
        // `Ruling` later judges the record, and finds some failures by itself, such as lost writes. This function
        // returns nil for such a failure, so that it is not reported twice.
        let foundByRuling = Ruling.finalObjection(to: record)
        // Prefer the error that a phase has recorded. The drill's test code may have caught that error, and thrown a
        // different one.
        if let errorOfPhase = record.ending { return errorOfPhase == foundByRuling ? nil : errorOfPhase }
        return foundByRuling == nil ? thrown : nil
    }
}
