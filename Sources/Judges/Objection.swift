package import Evidence

/// Why a case does not pass.
package struct Objection: Sendable, Equatable {
    package let result: Verdict.Result
    package let reason: String
    /// The reason in words that quote nothing from the lab, for a case with real backups; nil if there are none.
    package var withoutOutput: String?

    static func failed(_ reason: String, withoutOutput: String? = nil) -> Self {
        Objection(result: .failed, reason: reason, withoutOutput: withoutOutput)
    }

    static func unproven(_ reason: String) -> Self { Objection(result: .unproven, reason: reason) }
}
