import Evidence
import Judges

/// Lets a fidelity gate change the lab in its own way, for example by following a section.
struct GateSteps: Phase {
    let cause = Verdict.Cause.check
    let check: @Sendable (CheckRun) async throws -> Void

    func run(in lab: CaseLab, _ record: inout CaseRecord) async throws {
        let runner = PhaseRunner(in: lab, beginningWith: record)
        var thrown: (any Error)?
        do { try await check(CheckRun(runner: runner)) } catch { thrown = error }
        record = await runner.record
        if let thrown, record.ending == nil { record.ending = Objection(thrown, cause: cause) }
        record.gateFindings = GateFindings(in: record)
        if let thrown { throw thrown }
    }
}
