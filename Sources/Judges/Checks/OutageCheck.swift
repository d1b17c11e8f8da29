import Basics
import Evidence

/// Decides whether a change has kept a page or a port down for too long.
///
/// The stores do not show that, since their clients may write to the database without the app.
enum OutageCheck: Check {
    static func result(of judged: JudgedCase, filling verdict: inout Verdict) -> CheckResult {
        let record = judged.record
        guard let change = record.change, record.holds else { return CheckResult() }
        var result = CheckResult(name: "pages and ports", isEnforced: judged.isEnforced)
        let allowed = record.allowedOutage
        if let declared = record.declaredOutage {
            result.usedDeclarations = [declared.entry]
            verdict.change?.insert(.init(.declared, "outage", "may last for \(allowed.asTime)"))
        }
        let outages = (change.outages ?? [:]).map { probe, span in
            (probe: probe, span: span, seconds: span.upperBound - span.lowerBound)
        }
        for outage in outages { verdict.change?.judgedOutageSeconds?[outage.probe] = outage.seconds }
        guard let longest = outages.max(by: { ($0.seconds, $1.probe) < ($1.seconds, $0.probe) }) else {
            return result
        }
        let words = "\(longest.probe) was down for \(longest.seconds.asTime); \(allowed.asTime) is allowed"
        result.success = words
        guard longest.seconds > allowed else { return result }
        if record.host.isEmulating {
            result.objections = [.unproven(.outage, Explanation([ListCheck.emulatedOutage, words]))]
        } else {
            let explanation = Explanation([words], next: DeclaredOutage.advice(after: longest.seconds))
            let wait = Objection.Wait(
                from: longest.span.lowerBound, to: longest.span.upperBound, lacking: longest.seconds - allowed
            )
            result.objections = [.failed(.outage, explanation, after: wait)]
        }
        return result
    }
}

/// An entry of `--may-differ` that allows a longer outage, such as `outage: 2m`.
package struct DeclaredOutage {
    package static let prefix = "outage: "

    let entry: String
    let seconds: Double

    /// Nil for any other entry.
    package init?(_ entry: String) {
        guard let match = entry.wholeMatch(of: /outage: (\d+) ?(s|m|min|h)/), let number = Double(match.1)
        else {
            return nil
        }
        self.entry = entry
        seconds = number * (["s": 1, "h": 3600][match.2] ?? 60)
    }

    /// Returns advice for an outage of this length.
    ///
    /// The suggested entry leaves room for a slower run.
    static func advice(after seconds: Double) -> String {
        let minutes = Int((seconds * 1.25 / 60).rounded(.up))
        return "Make the change faster. Only if production can be down for so long, add "
            + ["\(prefix)\(minutes)m"].asMayDifferOptions
    }
}

extension CaseRecord {
    var declaredOutage: DeclaredOutage? { rules?.mayDiffer.compactMap(DeclaredOutage.init).last }

    /// For how many seconds a change may keep a store, a page or a port down.
    package var allowedOutage: Double { declaredOutage?.seconds ?? ledger.allowedOutage }
}
