package import Evidence
package import Judges

/// Lets a fidelity gate change the lab in its own way, for example by following a section.
package struct GateSteps: Phase {
    package let cause = Verdict.Cause.check
    let check: @Sendable (CheckRun) async throws -> Void

    package init(check: @escaping @Sendable (CheckRun) async throws -> Void) { self.check = check }

    package func run(in lab: CaseContext, _ record: inout CaseRecord) async throws {
        let runner = PhaseRunner(in: lab, beginningWith: record)
        var thrown: (any Error)?
        do { try await check(CheckRun(runner: runner)) } catch { thrown = error }
        record = await runner.record
        if let thrown, record.ending == nil { record.ending = Objection(thrown, cause: cause) }
        if let thrown { throw thrown }
    }
}
