import Evidence
import Judges

/// One step of a case, which acts on the lab or observes it.
///
/// A phase adds facts to the record and does not choose the result. If it cannot finish, it throws, usually an `Objection`.
protocol Phase: Sendable {
    /// The cause that the verdict names if the phase throws an error that is not an `Objection`.
    var cause: Verdict.Cause { get }
    /// Whether it also runs after a change has failed, because it may show why.
    var explainsFailure: Bool { get }

    func run(in lab: CaseLab, _ record: inout CaseRecord) async throws
}

extension Phase {
    var explainsFailure: Bool { false }
}

extension CaseLab {
    /// Runs phases until one of them throws, or until the record has an objection that no later phase can remove.
    func run(_ phases: [any Phase], filling record: inout CaseRecord) async throws {
        for phase in phases where phase.explainsFailure || !Ruling.hasFailedEarly(record) {
            do { try await phase.run(in: self, &record) } catch {
                record.ending = Objection(error, cause: phase.cause)
                throw error
            }
            if let objection = Ruling.finalObjection(to: record) { throw objection }
        }
    }
}

/// Runs work that is not part of the recovery; an error in it makes the case unproven, with `words` before the error.
func provingNothing<Value>(_ cause: Verdict.Cause, _ words: String, ifThrowing body: () async throws -> Value)
    async throws -> Value
{
    do { return try await body() } catch let error where !(error is DrillEnding || error is Objection) {
        try Task.checkCancellation()
        throw Objection.unproven(cause, "\(words): \(error)")
    }
}
