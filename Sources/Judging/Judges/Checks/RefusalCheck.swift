import Basics
import Evidence
import Findings
import Questions
import Surveys

/// Finds the statements that a database server refuses for a missing right after a change.
///
/// An app may hide such an error behind status 200, and a migration may carry on after it.
struct RefusalCheck: Check {
    private struct Refusal: CaseFinding {
        let place: String
        let message: String
        /// The beginning of the statement, without its values.
        let statement: String
        var isInBase = false

        let aspect = Verdict.Cause.answers
        var subject: String { "\(place): refusal \(message)" }
        func entries(among declared: Declarations) -> [String] { declared.matching(subject) }

        var words: Explanation { "\(place): \(message), at `\(statement)`" }
        var detail: String? { statement.isEmpty ? "of a statement" : "of `\(statement)`" }

        static func wording(of refusals: [Self], in judged: JudgedCase) -> Wording {
            let mostQuoted = 3
            let quoted = refusals.prefix(mostQuoted).flatMap(\.words.facts)
            let more = refusals.count > mostQuoted ? ["and \(refusals.count - mostQuoted) more"] : []
            return Wording(
                explanation: Explanation(
                    ["the database has refused statements for a missing right"] + quoted + more,
                    next: "Give the app's user that right, or run these statements as a user who has it."))
        }
    }

    private let judged: JudgedCase

    init?(_ judged: JudgedCase) {
        guard judged.isChange else { return nil }
        self.judged = judged
    }

    let name: String? = "statements"

    /// The first survey follows the change itself, and a round of questions has only what was refused meanwhile.
    ///
    /// So a job is not blamed here, since the base is asked before its jobs have run.
    var findings: [any CaseFinding] {
        let record = judged.record
        let asked = [record.answers, record.logins, record.visit?.forms].compactMap(\.self)
        let whileAsked = asked.flatMap(\.rounds).flatMap(\.answers.refusals).map {
            Refusal(place: $0.place, message: $0.message, statement: $0.statement)
        }
        let known = Set(logged(in: record.survey?.before).map(\.subject))
        var seen: Set<String> = []
        let all = logged(in: record.survey?.readings.first?.after) + whileAsked
        return all.filter { seen.insert($0.subject).inserted }.map { found in
            var refusal = found
            refusal.isInBase =
                known.contains(found.subject) || asked.contains { $0.base.hasSeen(found.subject) }
            return refusal
        }
    }

    private func logged(in survey: LabSurvey?) -> [Refusal] {
        (survey?.items(.server) ?? []).flatMap { server in
            (server.refusals ?? [:]).sorted(by: <).map {
                Refusal(place: server.place, message: $0.key, statement: $0.value)
            }
        }
    }

    func report(in verdict: inout Verdict) {
        let altered = judged.summary?.serversWithAlteredTables ?? []
        let servers = judged.record.survey?.readings.first?.after.items(.server) ?? []
        let silent = servers.filter { $0.about["logs refusals"] == "no" && altered.contains($0.label) }
        guard !silent.isEmpty else { return }
        verdict.noteOnce(
            "It is not known whether these have refused a statement, since no log shows it: \(silent.map(\.label).inWords)."
        )
    }
}
