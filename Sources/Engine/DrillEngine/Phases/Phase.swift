package import Evidence
package import Judges
import Machines

/// One step of a case, which acts on the lab or observes it.
///
/// A phase adds facts to the record and does not choose the result. If it cannot finish, it throws, usually an `Objection`.
package protocol Phase: Sendable {
    /// The cause that the verdict names if the phase throws an error that is not an `Objection`.
    var cause: Verdict.Cause { get }
    /// Whether this phase still runs after an applied change has failed a check.
    ///
    /// A survey does, for example, because it shows what the failed change has damaged.
    var explainsFailure: Bool { get }

    func run(in lab: CaseContext, _ record: inout CaseRecord) async throws
}

extension Phase {
    package var explainsFailure: Bool { false }
}

extension CaseContext {
    /// Runs phases in their order, and throws as soon as a phase throws or a drill is certain not to pass.
    package func run(_ phases: [any Phase], filling record: inout CaseRecord) async throws {
        // Only in `drillctl apply`: after the change has failed a check, run just the phases that may explain why.
        for phase in phases where phase.explainsFailure || !Ruling.hasFailedEarly(record) {
            // A probe's error may quote the lab's data.
            let mayQuote = !record.withholdsOutput
            @Sendable func tell(_ obstacle: String) { if mayQuote { say("waiting for \(obstacle)") } }
            do { try await BringUp.tellingObstacles(tell) { try await phase.run(in: self, &record) } } catch {
                record.ending = Objection(error, cause: phase.cause)
                throw error
            }
            // Only in a drill: stop at a problem that no later phase can excuse, such as lost writes.
            if let objection = Ruling.finalObjection(to: record) {

                let shown = record.mayQuoteBackup ? objection.withheld : objection
                say("the case ends here, and its logs are saved: \(shown.explanation.facts.first ?? "")")
                throw objection
            }
        }
    }
}

/// Runs `body`, and turns its error into the verdict `unproven`, with the reason "<words>: <error>".
///
/// A `DrillEnding` or an `Objection` already carries a verdict, so it is thrown unchanged.
package func unprovenOnError<Value>(
    _ cause: Verdict.Cause, _ words: String, ifThrowing body: () async throws -> Value
)
    async throws -> Value
{
    do { return try await body() } catch let error where !(error is DrillEnding || error is Objection) {
        try Task.checkCancellation()
        throw Objection.unproven(cause, "\(words): \(error)")
    }
}

extension CaseRecord {
    /// Runs `body`, and records its error as the doubt "<message>: <error>", so that the other checks can go on.
    package mutating func doubtOnError(
        _ cause: Verdict.Cause, _ message: String, _ body: (inout CaseRecord) async throws -> Void
    ) async throws {
        do { try await body(&self) } catch  where !Task.isCancelled {
            doubts.append(.unproven(cause, "\(message): \(error)"))
        }
    }
}
