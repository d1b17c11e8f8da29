import Basics
import Evidence
import Findings
import Surveys

/// Checks that the lab is still healthy, and still has its data and its writes, after a reboot.
struct BootCheck: Check {
    /// The lab has not become healthy after the reboot.
    private struct FailedBoot: CaseFinding {
        let stop: Objection
        /// The probes and units that have failed; nil if that is not known.
        let failures: Set<String>?
        /// The quiet run in which the lab has not survived its boot without the change either.
        let withoutChange: QuietRun?

        let subject = "the reboot"
        let aspect = Verdict.Cause.restart
        var wait: Objection.Wait? { stop.wait }

        var isInBase: Bool { withoutChange?.failedAtBoot.flatMap { failures?.isSubset(of: $0) } == true }
        /// Without knowing what failed each time, we cannot tell whether the change has broken anything more.
        private var isUnclear: Bool {
            withoutChange.map { $0.failedAtBoot == nil || failures == nil } == true
        }
        var isCertain: Bool { stop.isCertain && !isUnclear }

        var words: Explanation {
            isUnclear
                ? "the lab does not survive a boot even without the change: \(withoutChange?.doubt ?? "")"
                : stop.explanation
        }

        var note: String? {
            "The lab does not survive a boot even without the change, so that was not checked. "
                + "These fail then: \((withoutChange?.failedAtBoot ?? []).sorted().inWords)."
        }
    }

    private let judged: JudgedCase
    private var record: CaseRecord { judged.record }

    init?(_ judged: JudgedCase) { self.judged = judged }

    var name: String? { record.change?.plan.nameOfLastCheck ?? "restart after the recovery" }

    var findings: [any CaseFinding] {
        let ofData = judged.laterFindings.filter(\.isAfterBoot)
        let ofWrites = judged.ledgers.compactMap(\.finding).filter(\.isAfterBoot)
        return [failedBoot].compactMap(\.self) + ofData + ofWrites
    }

    var success: String? {
        guard let machines = record.rebooted?.inWords else {
            return record.change?.renewed.map { "the lab is healthy after a restart of \($0.inWords)" }
        }
        if judged.isChange { return "the lab is healthy after a reboot of \(machines)" }
        return judged.hasDifferences ? nil : "all checks still pass after a reboot of \(machines)"
    }

    private var failedBoot: FailedBoot? {
        guard var stop = record.ending, stop.cause == .restart else { return nil }
        let failedRun = record.survey?.plainRuns.first { $0.plan.restarts && $0.doubt != nil }
        // If some services were still starting when the run failed, the lab may only have been slow.
        let counts = judged.isChange && failedRun?.churn.boot.late.isEmpty == true
        stop.explanation.facts += lostRights.prefix(3)
        return FailedBoot(
            stop: stop, failures: record.change?.failedAtBoot, withoutChange: counts ? failedRun : nil)
    }

    /// The rights that a change has taken away, which a client with an old connection misses only after a restart.
    private var lostRights: [String] {
        guard judged.isChange, let survey = record.survey, let after = survey.readings.first?.after else {
            return []
        }
        let later = Dictionary(after.items.map { ($0.id, $0.states) }) { first, _ in first }
        return survey.before.items.compactMap { old in
            let lost = old.states.filter { later[old.id]?.contains($0) == false }.map(\.rawValue)
            let rights = lost.filter { $0.hasPrefix("grants ") }
            return rights.isEmpty
                ? nil : "since the change, \(old.label) no longer \(rights.joined(separator: " or "))"
        }
    }

    func report(in verdict: inout Verdict) {
        guard let change = record.change else { return }
        if let note = change.plan.note(onJobsOf: change.savedBefore) { verdict.note(note) }

        let boots = (record.survey?.plainRuns ?? []).map(\.churn.boot)
        let unstarted = boots.flatMap { $0.neverStarted.sorted() + $0.late }
        guard record.rebooted != nil, !unstarted.isEmpty else { return }
        verdict.note("These are missing after a boot even without the change: \(unstarted.inWords).")
    }
}
