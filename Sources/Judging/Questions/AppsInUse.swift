/// What `drillctl watch` asks of the apps after each save: the pages behind the logins, and the programs of containers.
package struct AppsInUse: Sendable {
    private let answers: Answers

    package init(_ answers: Answers) { self.answers = answers }

    /// A sentence for each login, page or program that has worked in `earlier`, and for each page that it kept closed.
    package func losses(since earlier: AppsInUse) -> [String] {
        AnswerComparison(of: answers, with: BaseAnswers(earlier.answers)).differences.filter(\.isFailure).map(
            \.sentence)
    }
}
