import Basics

/// The accelerator that ran the guests' instructions, and why it was chosen.
package struct Acceleration: Codable, Sendable, Equatable {
    /// The accelerator that was used, such as `emulation`.
    package var name: String
    /// The accelerators that were tried with a guest kernel, or were found to be missing, such as `kvm`.
    package var tried: [String]
    /// Why it was chosen.
    package var reason: String

    /// Records the decision.
    package init(name: String, tried: [String], reason: String) {
        self.name = name
        self.tried = tried
        self.reason = reason
    }
}

/// One component as it was seen in the guests, compared with prod and with what the profile declares.
package struct ParityObservation: Codable, Sendable, Equatable {
    /// How the observed compares with the expected.
    package enum Comparison: String, Codable, Sendable {
        /// As declared.
        case ok
        /// Not as declared, or not seen at all.
        case drift
    }

    /// The component, such as `vault`.
    package var component: String
    /// What prod has; absent when prod has no such thing.
    package var prod: String?
    /// What the profile declares for the sandbox; absent when it declares that there is nothing.
    package var expected: String?
    /// What was seen in the guests; absent when nothing was.
    package var observed: String?
    /// Whether ``observed`` equals ``expected``.
    package var comparison: Comparison

    /// ``observed`` for a verdict; anything but the declared version is just what a command has printed.
    package var seen: String? { comparison == .ok ? observed : observed?.asQuote }

    /// Compares the two texts exactly, so the caller must write versions in the same form.
    package init(component: String, prod: String?, expected: String?, observed: String?) {
        self.component = component
        self.prod = prod
        self.expected = expected
        self.observed = observed
        comparison = expected == observed ? .ok : .drift
    }
}

/// One check of the sandbox's isolation.
package struct BoundaryCheck: Codable, Sendable, Equatable {
    /// From where and what was tried, such as `operator: routes`.
    package var check: String
    /// Whether the isolation held.
    package var ok: Bool
    /// What was seen, for a person to read.
    package var seen: String
    /// How long it took.
    package var seconds: Double

    /// Records a check.
    package init(check: String, ok: Bool, seen: String, seconds: Double) {
        self.check = check
        self.ok = ok
        self.seen = seen
        self.seconds = seconds
    }
}
