/// A harder form of a case, which is derived from the case and its section.
package struct NightVariant: Sendable, Hashable {
    /// How the variant differs from the plain case.
    package enum Kind: String, Sendable, CaseIterable {
        /// The backup runs once more after the fault.
        case foundLate = "found late"
        /// The section stops after each step, and is then followed from its beginning.
        case startedOver = "started over"
        /// The fault comes again after the recovery and a new backup.
        case struckTwice = "struck twice"
    }

    package let kind: Kind
    /// The name of the case that the variant is derived from.
    package let plainCase: String
    /// The only step after which the operator starts over, counted from 1; nil to start over after each step.
    package var afterStep: Int?
    /// Why the variant is not run; nil if it is run.
    package var obstacle: String?

    package init(_ kind: Kind, of plainCase: String, afterStep: Int? = nil, obstacle: String? = nil) {
        self.kind = kind
        self.plainCase = plainCase
        self.afterStep = afterStep
        self.obstacle = obstacle
    }

    /// What is different, such as `started over after step 2`.
    package var words: String { kind.rawValue + (afterStep.map { " after step \($0)" } ?? "") }

    /// The variant's name as a case, such as `table dropped [found late]`.
    package var name: String { "\(plainCase) [\(words)]" }
}
