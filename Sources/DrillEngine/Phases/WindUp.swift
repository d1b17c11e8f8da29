import Evidence
import Judges
import Machines

/// Ends the probes and the clients, and records how the case has ended and what the host has done to it.
struct WindUp: Phase {
    let cause = Verdict.Cause.check
    /// What the body of the drill has thrown.
    let error: (any Error)?

    func run(in lab: CaseLab, _ record: inout CaseRecord) async throws {
        record.ending = ending(of: record, isRefused: lab.draft.refusal != nil)
        await lab.probing.stop(in: lab, &record)
        if let ending = record.ending, ending.result == .failed, let began = record.confirmed,
            !record.mayQuoteBackup, let system = lab.system as? any ProbedSystem
        {
            for cause in await system.likelyCauses(of: ending.reason, since: lab.now - began) {
                record.draft.advise(cause)
            }
        }
        let wasStruck = record.isDrill ? record.confirmed != nil && error != nil : record.injected != nil
        if wasStruck, lab.system is any ProbedSystem, record.ledger.readings.isEmpty,
            await lab.clients.readBackBrokenLab()
        {
            try? ReadBack.enter(.broken, in: lab, &record)
        }
        await lab.clients.abandon()
        if record.mayQuoteBackup { try lab.clients.withholdOutput() }
        await lab.host.complete(&record.host)
        for shortage in lab.system.sandbox.memoryShortages { record.draft.note("\(shortage).") }
        lab.learnSecrets()
    }

    /// What a phase has thrown counts even if the body of a drill has caught it, or has thrown something else.
    private func ending(of record: CaseRecord, isRefused: Bool) -> Objection? {
        guard let error else { return record.ending }
        // While the sandboxes are being closed, an error says nothing about the runbook.
        let thrown = Objection(
            OpenSandboxes.areClosing ? CancellationError() : error, cause: isRefused ? .start : cause)
        guard thrown.cause != .cutOff else { return record.cutOff ?? thrown }
        // The ruling finds a final objection by itself.
        let final = Ruling.finalObjection(to: record)
        guard let ending = record.ending else { return final == nil ? thrown : nil }
        return ending == final ? nil : ending
    }
}
