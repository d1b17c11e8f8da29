extension Verdict {
    /// What a verdict is about, if it is not about a drill.
    package enum Kind: String, Codable, Sendable {
        /// A fidelity gate: whether the lab can stand for production.
        case gate
        /// A change, applied to the lab of its base while clients write.
        case apply
    }

    /// One thing that was checked.
    package struct Check: Codable, Sendable, Equatable {
        /// What it is, such as `Vault role`.
        package var name: String
        /// Whether it is as it should be.
        package var holds: Bool
        /// What was seen.
        package var seen: String

        /// Records a check.
        package init(name: String, holds: Bool, seen: String) {
            self.name = name
            self.holds = holds
            self.seen = seen
        }
    }

    /// The ``drill`` of a verdict of the kind `apply`.
    package static let applySuite = "Apply"
    /// The ``case`` of an `apply` verdict, unless it is a variant or comes after a drill.
    package static let applyCase = "the change"

    /// The bad-night variants of an applied change.
    package enum ChangeVariant: String, Sendable, CaseIterable {
        case appliedTwice = "applied twice"
        case takenBack = "taken back"

        package func name(of plainCase: String = Verdict.applyCase) -> String { "\(plainCase) [\(rawValue)]" }
    }
    /// The values that ``drill`` can have in a verdict of the kind `gate`.
    package static let gateSuites = ["Parity", "Canary", "Idempotence", "Plan"]
}
