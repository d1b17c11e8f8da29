import Basics

/// How the forms of a lab differ from those of its base, in what they answer and store.
package struct FormComparison {
    private let base: BaseAnswers
    private let answers: Answers

    package init(of answers: Answers, with base: BaseAnswers) {
        self.answers = answers
        self.base = base
    }

    package var differences: [AnswerDifference] {
        let later = answers.byID
        return base.steady.compactMap { old in
            guard let before = old.sent else { return nil }
            guard let new = later[old.id], let now = new.sent, !now.statuses.isEmpty else {
                return before.hasStored
                    ? .init(.unsure, old, "stored something, and was not found again") : nil
            }
            if zip(before.statuses, now.statuses).contains(where: { isAccepted($0) && isError($1) }) {
                return error(of: new, statuses: now.statuses)
            }
            guard before.hasStored, !now.hasStored else { return nil }
            let detail = "stored something, and now stores nothing: it gives \(new.said)"
            if now.hasNewFields == true {
                return .init(.unsure, new, "\(detail), but its new fields may need other values")
            }
            // If only a page has shown what was stored, another page may show it now.
            let isCertain =
                new.outcome != .limited && (before.isInDatabase == true || before.landing == now.landing)
            return .init(isCertain ? .lost : .unsure, new, detail)
        }
    }

    private func isAccepted(_ status: Int) -> Bool { (1..<400).contains(status) }
    private func isError(_ status: Int) -> Bool { status == 0 || status >= 500 }

    private func error(of form: Answer, statuses: [Int]) -> AnswerDifference {
        let logged = answers.all.filter { !base.seen.contains($0.id) }.compactMap(\.logged)
        let unreached = logged.first { $0.unreachedHost != nil }
        let said = statuses.first { $0 >= 500 }.map { "status \($0)" } ?? form.said
        // A trace ends with its cause.
        let quote = (unreached ?? logged.last).map { "; a log says `\($0.quote)`" } ?? ""
        return .init(unreached == nil ? .lost : .unsure, form, "worked, and now gives \(said)\(quote)")
    }
}

extension Answers {
    /// The number of forms that have stored something.
    package var storingForms: Int { all.count { $0.sent?.hasStored == true } }

    package var hasSentForm: Bool { all.contains { $0.sent != nil } }

    /// Notes which marks the databases have.
    package mutating func find(_ marks: [String]) {
        for index in all.indices {
            guard let mark = all[index].sent?.mark else { continue }
            all[index].sent?.isInDatabase = marks.contains(mark)
        }
    }
}
