import Basics
import Evidence

/// Decides whether a change has kept a page or a port down for too long.
///
/// The ledger does not show such an outage, because its clients may write directly to the database.
enum OutageCheck: Check {
    static func result(of judged: JudgedCase, filling verdict: inout Verdict) -> CheckResult {
        let record = judged.record
        guard let change = record.change, record.holds else { return CheckResult() }
        let outages = (change.outages ?? [:]).map { probe, span in
            Outage(probe: probe, span: span, limit: OutageLimit(of: probe, in: record))
        }
        report(outages, of: record, in: &verdict)
        var result = CheckResult(name: "pages and ports")
        if let userLimit = record.declaredOutage { result.usedDeclarations = [userLimit.entry] }
        guard let worst = worst(of: outages) else { return result }
        let words = "\(worst.probe) was down for \(worst.seconds.asTime); \(worst.limit.words)"
        if worst.excess > 0 {
            result.objections = [
                worst.limit.objection(toOutageOf: worst.seconds, until: worst.span.upperBound, words: words)
            ]
        }
        result.success = words
        return result
    }

    private static func report(_ outages: [Outage], of record: CaseRecord, in verdict: inout Verdict) {
        if let userLimit = record.declaredOutage {
            verdict.change?.insert(.init(.declared, "outage", "may last for \(userLimit.seconds.asTime)"))
        }
        // Without a store, only these entries show that an outage would have been seen.
        for probe in record.change?.clientProbes ?? [] where verdict.hasNoStore == true {
            verdict.change?.judgedOutageSeconds?[probe] = 0
        }
        for outage in outages { verdict.change?.judgedOutageSeconds?[outage.probe] = outage.seconds }
    }

    /// The longest period in which one probe failed without a break.
    private struct Outage {
        let probe: String
        let span: ClosedRange<Double>
        let limit: OutageLimit

        var seconds: Double { span.upperBound - span.lowerBound }
        var excess: Double { seconds - limit.seconds }
    }

    /// The outage that comes closest to its limit, or exceeds it most.
    ///
    /// Of equal ones, the first by name is returned.
    private static func worst(of outages: [Outage]) -> Outage? {
        let sortedByProbe = outages.sorted { $0.probe < $1.probe }
        let mostExcess = outages.map(\.excess).max()
        return sortedByProbe.first { $0.excess == mostExcess }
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

    /// The suggested limit is at least 25% longer than the outage, so that a slower run passes too.
    static func advice(after seconds: Double) -> String {
        let minutes = Int((seconds * 1.25 / 60).rounded(.up))
        return "Make the change faster. Only if production can be down for so long, add "
            + ["\(prefix)\(minutes)m"].asMayDifferOptions
    }
}

extension CaseRecord {
    var declaredOutage: DeclaredOutage? { rules?.mayDiffer.compactMap(DeclaredOutage.init).last }

    /// The number of seconds for which a change may keep a store, a page or a port down, before any plain restart.
    package var allowedOutage: Double { declaredOutage?.seconds ?? ledger.allowedOutage }
}
