import Surveys

/// The next quiet run that may explain what differs in a case.
///
/// It follows from the case's record alone. So the cache, other cases and the host decide only how long it takes to get.
package struct QuietRunNeed: Sendable {
    /// The number of the reading in which something differs.
    package let reading: Int
    /// The plainest one that the case has not used; nil if it has used them all, and needs a fresh one.
    package let next: QuietRun.Plan?
    /// How far a new sandbox may have to go.
    package let goal: QuietRun.Plan

    /// Nil if all is explained, or nothing is left to ask.
    package init?(of record: CaseRecord) {
        guard let survey = record.survey, let rules = record.rules else { return nil }
        var isUnproven = false
        for (index, reading) in survey.readings.enumerated() {
            let all = survey.compare(reading.after, at: index, by: rules)
            guard isUnproven ? !all.differences.isEmpty : all.hasFindings else { continue }
            let failing = rules.counted(of: all)
            if failing.differences.contains(where: {
                $0.isFinal(named: survey.named) || survey.restored?.has($0.item) == true
            }) {
                return nil
            }
            // The change fails whatever a quiet run shows.
            if record.change != nil,
                Ruling.hasFailedEarly(record) || failing.differences.contains(where: \.isCertain)
            {
                return nil
            }
            // A change's jobs run between its two readings.
            let own = QuietRun.Plan(
                takesBackup: record.backedUp != nil || record.change != nil && index > 0,
                repeatsRequests: !survey.plainRequests.isEmpty && !all.isHarmedByRequests,
                restarts: survey.before.hasRestarted(by: reading.after),
                seconds: QuietRun.Plan.length(covering: reading.length))
            let plain = QuietRun.Plan.plain(restarts: own.restarts)
            let used = survey.quietRuns(for: reading.after, at: index)
            let next = (plain.stages + own.stages).first { plan in !used.contains { $0.plan == plan } }
            // One run may have missed a job that runs by the clock, or be older than rows that have expired. The second is
            // asked even if the first was not cached, or else a full cache would give a case more chances.
            // Somebody waits for a change's verdict, so there one fresh run is enough.
            let longest = used.filter { $0.plan == own }
            let isEnough =
                longest.count >= 2 || record.change != nil && longest.contains { $0.isFresh == true }
            let wantsFresh = rules.areEnforced && failing.mayBeChance && !isEnough
            if reading.quietRuns.last?.doubt == nil, next != nil || wantsFresh {
                self.reading = index
                self.next = next
                goal = next.map(own.stages.contains) == false ? plain : own
                return
            }
            guard failing.differences.isEmpty else { return nil }
            isUnproven = true
        }
        return nil
    }
}
