/// Weighs the errors that a log repeats, and that it never had in the base.
struct NewErrors {
    private let base: BaseAnswers
    private let new: [Answer]
    /// Whether the questions have tried a new port or a page that is gone, of which a healthy server may complain.
    private let mayBeProvoked: Bool

    init(in answers: Answers, unlike base: BaseAnswers) {
        self.base = base
        new = answers.all.filter { $0.kind == .error && !base.seen.contains($0.id) }
        let earlier = base.byID
        mayBeProvoked = answers.all.contains { now in
            let old = earlier[now.id]?.outcome
            return (now.kind == .port && now.outcome == .works && old != .works)
                || (now.kind == .page && now.outcome == .missing && old != .missing)
        }
    }

    func difference(of error: Answer) -> AnswerDifference {
        let detail = "keeps showing a new error: `\(error.logged?.quote ?? error.said)`"
        switch unreachedHost(behind: error) {
        case .outside: return .init(.listed, error, "\(detail), while it calls a host outside the sandbox")
        case .unknown: return .init(.unsure, error, "\(detail), which the sandbox's isolation may cause")
        case nil:
            let isOurs = mayBeProvoked && error.logged?.precedesQuestions != true
            return .init(isOurs || isReworded(error) ? .listed : .lost, error, detail)
        }
    }

    /// One failed call often writes several lines, which therefore come equally often.
    private func unreachedHost(behind error: Answer) -> Answer.Logged.Host? {
        let alike = new.filter { $0.label == error.label }.compactMap(\.logged).filter { other in
            abs(other.count - (error.logged?.count ?? 0)) <= 1
        }
        let hosts = alike.compactMap(\.unreachedHost)
        return hosts.contains(.outside) ? .outside : hosts.first
    }

    /// Whether it has three of four words in common with an error that the same log has in the base.
    private func isReworded(_ error: Answer) -> Bool {
        let words = Set(error.said.split(separator: " "))
        return base.errors(in: error.label).contains { old in
            let oldWords = Set(old.split(separator: " "))
            return words.intersection(oldWords).count * 4 >= max(words.count, oldWords.count) * 3
        }
    }
}
