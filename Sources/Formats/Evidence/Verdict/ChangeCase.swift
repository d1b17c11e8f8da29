/// One of the ways in which a change is applied.
package struct ChangeCase: Hashable, Sendable {
    /// The change alone, on the lab's own data.
    package static let plain = ChangeCase()

    /// The drill that restores the lab first.
    package let afterDrill: String?
    package let variant: Verdict.ChangeVariant?

    package init(afterDrill: String? = nil, variant: Verdict.ChangeVariant? = nil) {
        self.afterDrill = afterDrill
        self.variant = variant
    }

    /// The case that a verdict is about; ``plain`` if the verdict is not of the kind `apply`.
    package init(of verdict: Verdict) {
        guard verdict.kind == .apply else {
            self = .plain
            return
        }
        // Verdicts of 1.6.0 and older have the drill only in the case's name.
        let named = verdict.case.prefixMatch(of: /the change after (\S+)/).map { String($0.1) }
        self.init(
            afterDrill: verdict.afterDrill ?? named,
            variant: verdict.badNight.flatMap { Verdict.ChangeVariant(rawValue: $0.variant) })
    }

    /// Such as `the change after RealBackup [applied twice]`.
    package var name: String { variant?.name(of: nameWithoutVariant) ?? nameWithoutVariant }

    package var nameWithoutVariant: String { Verdict.applyCase + (afterDrill.map { " after \($0)" } ?? "") }
}
