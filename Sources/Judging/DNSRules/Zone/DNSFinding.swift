package import Findings

/// A finding about the zone as it is after a plan; it contains no sensitive value.
package struct DNSFinding: Finding, Sendable, Hashable, Encodable, CustomStringConvertible {
    enum Kind: String, Encodable {
        /// The plan breaks something.
        case fault
        /// The zone is already broken without the plan.
        case oldFault = "old fault"
        /// Only a person can know whether the change is right.
        case risk
        /// A value is unknown until apply.
        case unknown
    }

    package enum Result: String, Sendable, Encodable {
        case refused, declared, warning
    }

    let kind: Kind
    /// Such as `MX example.org`.
    package let subject: String
    let reason: String
    var before: [String] = []
    var after: [String] = []
    package var result = Result.warning

    package var isInBase: Bool { kind == .oldFault }
    package var isHarmless: Bool { kind == .unknown }

    /// No entry allows a fault.
    package func entries(among declared: Declarations) -> [String] {
        kind == .risk ? declared.matching(entry) : []
    }

    /// The `--may-differ` entry for this finding.
    var entry: String { Self.entry(for: subject) }

    static func entry(for subject: String) -> String { "dns: \(subject)" }

    package var description: String {
        "\(subject): \(kind == .oldFault ? "already before this change, " : "")\(reason)"
    }

    /// One line for each old and each new value.
    package var values: [String] {
        guard before != after else { return before.map { "stays:  \($0)" } }
        return before.orNothing.map { "before: \($0)" } + after.orNothing.map { "after:  \($0)" }
    }

    /// The old and new values in one line; nil if they are equal.
    var difference: String? {
        guard before != after else { return nil }
        return
            "was \(before.orNothing.joined(separator: ", ")); is \(after.orNothing.joined(separator: ", "))"
    }
}

extension [String] {
    fileprivate var orNothing: [String] { isEmpty ? ["nothing"] : self }
}
