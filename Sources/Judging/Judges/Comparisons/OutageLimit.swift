import Basics
import DrillManifest
package import Evidence

/// How long a change may keep one store, page or port down.
struct OutageLimit {
    static let emulated = "on emulated machines, which are slower than prod's, a long outage proves nothing"

    let isEmulating: Bool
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
}

/// An entry of `--may-differ` that allows a longer outage, such as `outage: 2m`.
package struct DeclaredOutage {
    package static let prefix = "outage: "

    let entry: String
    let seconds: Double

    package init?(_ entry: String) {
        guard let match = entry.wholeMatch(of: /outage: (\d+) ?(s|m|min|h)/), let number = Double(match.1)
        else {
            return nil
        }
        self.entry = entry
        let secondsPerUnit: Double =
            switch match.2 {
            case "s": 1
            case "h": 3600
            default: 60
            }
        seconds = number * secondsPerUnit
    }

    /// The limit is at least 25% longer than the outage, so that a slower run passes too.
    static func entry(allowing seconds: Double) -> String {
        "\(prefix)\(Int((seconds * 1.25 / 60).rounded(.up)))m"
    }
}

extension CaseRecord {
    var declaredOutage: DeclaredOutage? { rules?.mayDiffer.compactMap(DeclaredOutage.init).last }

    /// The number of seconds for which a change may keep a store, a page or a port down, before any plain restart.
    package var allowedOutage: Double { declaredOutage?.seconds ?? ledger.allowedOutage }

    /// Whether a change has failed for good, as by deleting a claim or most rows of a table.
    package var hasFinalLoss: Bool { change != nil && rules.flatMap { survey?.hasFinalLoss(by: $0) } == true }

    /// Whether the cost of a plain restart could excuse an outage of this verdict.
    package func mayBeExcusedByRestart(_ verdict: Verdict) -> Bool {
        restartMayExcuse(outages: verdict.change?.judgedOutageSeconds)
    }

    /// A limit of the user's own stays.
    func restartMayExcuse(outages: [String: Double]?) -> Bool {
        let isUsualLimit =
            declaredOutage == nil && allowedOutage == ProfileManifest.ChangeEntry.usualOutage.seconds
        return isUsualLimit && outages?.values.max() ?? 0 > allowedOutage && holds && !hasFinalLoss
    }
}
