import Basics
import Evidence
import Questions
import Surveys

/// Fails a change if a database server refuses a statement for a missing right, and never did so in the base.
///
/// An app may hide such an error behind status 200, and a migration may carry on after it.
enum RefusalCheck: Check {
    private struct Refusal {
        let place: String
        let message: String
        /// The beginning of the statement, without its values.
        let statement: String

        /// The entry of `--may-differ` that allows it.
        var label: String { "\(place): refusal \(message)" }
        var detail: String { statement.isEmpty ? "of a statement" : "of `\(statement)`" }
    }

    private static let mostQuoted = 3

    static func result(of judged: JudgedCase, filling verdict: inout Verdict) -> CheckResult {
        guard judged.isChange else { return CheckResult() }
        noteServersWithoutLog(in: judged, filling: &verdict)
        let refusals = newRefusals(in: judged.record)
        let undeclared = refusals.filter { judged.declarations.matching($0.label).isEmpty }
        for refusal in refusals where !judged.declarations.matching(refusal.label).isEmpty {
            verdict.change?.insert(.init(.declared, refusal.label, refusal.detail))
        }
        var result = CheckResult(
            name: "statements", usedDeclarations: refusals.map(\.label).flatMap(judged.declarations.matching))
        guard !undeclared.isEmpty else { return result }
        let quoted = undeclared.prefix(mostQuoted).map { "\($0.place): \($0.message), at `\($0.statement)`" }
        let more = undeclared.count > mostQuoted ? ["and \(undeclared.count - mostQuoted) more"] : []
        let facts = ["the database has refused statements for a missing right"] + quoted + more
        let next = "Give the app's user that right, or run these statements as a user who has it."
        result.objections = [.failed(.answers, Explanation(facts, next: next))]
        return result
    }

    /// The first survey follows the change itself, and a round of questions has only what was refused meanwhile.
    ///
    /// So a job is not blamed here, since the base is asked before its jobs have run.
    private static func newRefusals(in record: CaseRecord) -> [Refusal] {
        func logged(in survey: LabSurvey?) -> [Refusal] {
            (survey?.items(.server) ?? []).flatMap { server in
                (server.refusals ?? [:]).sorted(by: <).map {
                    Refusal(place: server.place, message: $0.key, statement: $0.value)
                }
            }
        }
        let asked = [record.answers, record.logins].compactMap(\.self)
        let whileAsked = asked.flatMap(\.rounds).flatMap(\.answers.refusals).map {
            Refusal(place: $0.place, message: $0.message, statement: $0.statement)
        }
        var known = Set(logged(in: record.survey?.before).map(\.label))
        return (logged(in: record.survey?.readings.first?.after) + whileAsked).filter { refusal in
            !asked.contains { $0.base.hasSeen(refusal.label) } && known.insert(refusal.label).inserted
        }
    }

    private static func noteServersWithoutLog(in judged: JudgedCase, filling verdict: inout Verdict) {
        let altered = judged.summary?.serversWithAlteredTables ?? []
        let servers = judged.record.survey?.readings.first?.after.items(.server) ?? []
        let silent = servers.filter { $0.about["logs refusals"] == "no" && altered.contains($0.label) }
        guard !silent.isEmpty else { return }
        verdict.noteOnce(
            "It is not known whether these have refused a statement, since no log shows it: \(silent.map(\.label).inWords)."
        )
    }
}
