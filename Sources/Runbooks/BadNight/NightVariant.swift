/// A harder form of a case, which is derived from the case and its section.
package struct NightVariant: Sendable, Hashable {
    /// What is different that night.
    package enum Kind: String, Sendable, CaseIterable {
        /// The backup runs once more after the fault.
        case foundLate = "found late"
        /// The section stops after a step, and is then followed from its beginning.
        case startedOver = "started over"
        /// The fault comes again after the recovery and a new backup.
        case struckTwice = "struck twice"
    }

    /// Where a section stops; variants with the same one can share a run.
    package struct Interruption: Sendable, Hashable {
        /// All steps of the section.
        let steps: [Step]
        /// How many of them are done by then.
        package let done: Int

        /// The line of the last step that is done.
        package var line: Int { steps[done - 1].line }
    }

    package let kind: Kind
    /// The name of the case that it is derived from.
    package let plainCase: String
    package var interruption: Interruption?
    /// Why it is not run; nil if it is.
    package var obstacle: String?

    package init(_ kind: Kind, of plainCase: String, obstacle: String? = nil) {
        (self.kind, self.plainCase, self.obstacle) = (kind, plainCase, obstacle)
    }

    /// What is different, such as `started over after step 2`.
    package var words: String { kind.rawValue + (interruption.map { " after step \($0.done)" } ?? "") }

    /// Its name as a case, such as `table dropped [found late]`.
    package var name: String { "\(plainCase) [\(words)]" }
}

extension Section {
    /// The places after which an operator may begin again: each step that changes something, but the last.
    package var interruptions: [NightVariant.Interruption] {
        steps.indices.filter { steps[$0].mayChangeSomething }.dropLast().map {
            NightVariant.Interruption(steps: steps, done: $0 + 1)
        }
    }

    /// What is followed before an interruption, and what after it.
    ///
    /// - Returns: Also the steps that are done by then and must not be repeated, which the second part lacks.
    package func interrupted(at place: NightVariant.Interruption) -> (
        before: Section, after: Section, notRepeated: [Step]
    ) {
        let notRepeated = steps.prefix(place.done).filter { $0.once != nil }
        return (
            steps.dropFirst(place.done).reduce(self) { $0.removing(step: $1) },
            notRepeated.reduce(self) { $0.removing(step: $1) }, notRepeated
        )
    }
}

extension Step {
    /// Whether it is done by hand, types into a program, or has a command that is not known only to read.
    fileprivate var mayChangeSomething: Bool {
        guard let block, input == nil else { return true }
        return !ReadOnlyCommands.only(in: block.script)
    }
}
