/// What a finding means for the verdict.
///
/// A case passes only if each finding has one of the first three fates.
package enum Fate: Equatable, Sendable {
    /// It also happens without the fault or the change.
    case inBase
    /// These entries of the user allow it.
    case declared(by: [String])
    case harmless
    /// It makes the case unproven.
    case unchecked
    /// It fails the case.
    case harm

    /// Gives a finding its fate.
    ///
    /// No other code weighs a finding.
    ///
    /// - Parameter isDoubted: Whether something outside the lab may have caused it, such as a busy host.
    package init(of finding: some Finding, among declared: Declarations, isDoubted: Bool = false) {
        if finding.isInBase {
            self = .inBase
        } else if case let entries = finding.entries(among: declared), !entries.isEmpty {
            self = .declared(by: entries)
        } else if finding.isHarmless {
            self = .harmless
        } else if !finding.isCertain || isDoubted {
            self = .unchecked
        } else {
            self = .harm
        }
    }

    /// The entries that have allowed the finding.
    package var entries: [String] { if case .declared(let entries) = self { entries } else { [] } }

    package var isDeclared: Bool { !entries.isEmpty }

    package var letsPass: Bool { self != .unchecked && self != .harm }
}
