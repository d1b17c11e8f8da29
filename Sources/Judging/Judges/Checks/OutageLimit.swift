import Basics
import DrillManifest
package import Evidence

/// How long a change may keep one store, page or port down.
struct OutageLimit {
    static let emulated = "on emulated machines, which are slower than prod's, a long outage proves nothing"

    private let isEmulating: Bool
    /// For how long it is down if the same services are only restarted in the base; nil if that was not tried.
    private let plainRestart: Double?
    let seconds: Double

    init(of name: String, in record: CaseRecord) {
        isEmulating = record.host.isEmulating
        plainRestart = record.change?.plainRestartSeconds?[name]
        seconds = record.allowedOutage + (plainRestart ?? 0)
    }

    var words: String {
        let allowed = "\(seconds.asTime) is allowed"
        return plainRestart.map { "\(allowed), since a plain restart of the base costs \($0.asTime)" }
            ?? allowed
    }

    /// - Parameter end: When the outage has ended, if that is known. A host that was busy until then excuses it.
    func objection(toOutageOf length: Double, until end: Double?, words: String) -> Objection {
        if isEmulating { return .unproven(.outage, Explanation([Self.emulated, words])) }
        let wait = end.map { Objection.Wait(from: $0 - length, to: $0, lacking: length - seconds) }
        return .failed(.outage, Explanation([words], next: DeclaredOutage.advice(after: length)), after: wait)
    }
}

extension CaseRecord {
    /// Whether a change has failed for good, because it has deleted a claim with its data.
    package var hasLostClaim: Bool {
        change != nil && rules.flatMap { survey?.hasLostClaim(by: $0) } == true
    }

    /// Whether the cost of a plain restart could excuse an outage of this verdict.
    ///
    /// A limit of the user's own stays.
    package func mayBeExcusedByRestart(_ verdict: Verdict) -> Bool {
        let isUsualLimit =
            declaredOutage == nil && allowedOutage == ProfileManifest.ChangeEntry.usualOutage.seconds
        let longest = verdict.change?.judgedOutageSeconds?.values.max() ?? 0
        return isUsualLimit && longest > allowedOutage && holds && !hasLostClaim
    }
}
