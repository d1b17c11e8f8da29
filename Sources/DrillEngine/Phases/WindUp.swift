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

    /// A drill's body may have caught what a phase has thrown, or have thrown an error of its own.
    private func ending(of record: CaseRecord, isRefused: Bool) -> Objection? {
        guard let error else { return nil }
        // While the sandboxes are being closed, an error says nothing about the runbook.
        let thrown = Objection(
            OpenSandboxes.areClosing ? CancellationError() : error, cause: isRefused ? .start : cause)
        // The ruling finds this one by itself.
        guard thrown.reason != Ruling.finalObjection(to: record)?.reason else { return nil }
        return thrown.reason == record.ending?.reason ? record.ending : thrown
    }
}
