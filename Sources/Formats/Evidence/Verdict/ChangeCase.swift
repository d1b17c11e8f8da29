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

    /// That of a verdict; it is the plain one for any other kind of verdict.
    package init(of verdict: Verdict) {
        guard verdict.kind == .apply else {
            self = .plain
            return
        }
        // Up to 1.6.0, only the name said which drill came first.
        let named = verdict.case.prefixMatch(of: /the change after (\S+)/).map { String($0.1) }
        self.init(
            afterDrill: verdict.afterDrill ?? named,
            variant: verdict.badNight.flatMap { Verdict.ChangeVariant(rawValue: $0.variant) })
    }

    /// Such as `the change after RealBackup [applied twice]`.
    package var name: String { variant?.name(of: nameWithoutVariant) ?? nameWithoutVariant }

    package var nameWithoutVariant: String { Verdict.applyCase + (afterDrill.map { " after \($0)" } ?? "") }
}
