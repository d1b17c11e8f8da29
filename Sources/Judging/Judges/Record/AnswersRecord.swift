package import Questions

/// The answers that the lab's services gave to clients, before and after the change or the recovery.
package struct AnswersRecord: Codable, Sendable {
    /// The answers from asking every service once, after the change or the recovery.
    package struct Round: Codable, Sendable {
        package let answers: Answers
        /// The period in which the round waited for services that did not answer.
        let wait: Objection.Wait
        package let isAfterBoot: Bool

        package init(_ answers: Answers, wait: Objection.Wait, isAfterBoot: Bool) {
            self.answers = answers
            self.wait = wait
            self.isAfterBoot = isAfterBoot
        }
    }

    /// The answers before the change or the fault.
    package let base: BaseAnswers
    package var rounds: [Round] = []

    package init(base: BaseAnswers) { self.base = base }
}
