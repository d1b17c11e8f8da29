package import Evidence
import Surveys

/// Makes the verdict on a case: the checks make findings, each finding gets its fate, and words come last.
///
/// A case fails if any finding is harm. Otherwise it is unproven if any could not be checked. The only input is the
/// case's record: the ruling reads no lab, no cache and no clock.
package enum Ruling {
    /// The checks, in the order in which the verdict lists them.
    private static var checks: [any Check.Type] {
        [
            HealthCheck.self, WritesCheck.self, CrashCheck.self, StoreOutageCheck.self, WorkloadCheck.self,
            ServicesCheck.self, PageOutageCheck.self, RefusalCheck.self, AftermathCheck.self, DataCheck.self,
            AnswersCheck.self,
            VisitCheck.self, NextSyncCheck.self,
            JobsCheck.self, LoginCheck.self, BootCheck.self, CompletenessCheck.self, OldDataCheck.self,
            UnappliedCheck.self, CourseCheck.self, HostCheck.self,
        ]
    }

    package static func verdict(on record: CaseRecord) -> Verdict {
        let judged = JudgedCase(record)
        var results = judged.results(of: checks)
        if results.flatMap(\.complaints).contains(where: { $0.result == .failed }) {
            results = results.map { $0.withoutUncompared(in: judged) }
        }
        let complaints = ranked(results.flatMap(\.complaints), in: judged)
        return VerdictWriter(judged: judged, results: results, complaints: complaints).verdict
    }

    /// Returns what lets a drill stop early, such as lost writes; always nil if the case is not a drill.
    package static func finalObjection(to record: CaseRecord) -> Objection? {
        record.isDrill ? finalComplaint(about: record)?.objection : nil
    }

    /// Whether an applied change has already failed, before its data, its jobs and a reboot are checked.
    package static func hasFailedEarly(_ record: CaseRecord) -> Bool {
        !record.isDrill && (!record.holds || finalComplaint(about: record) != nil)
    }

    /// Returns the harm that the surveys have shown, once no quiet run can excuse it; the case may then end early.
    package static func failedSurvey(in record: CaseRecord) -> Objection? {
        guard QuietRunNeed(of: record) == nil else { return nil }
        let complaints = JudgedCase(record).results(of: [DataCheck.self, BootCheck.self]).flatMap(
            \.complaints)
        return complaints.first { $0.result == .failed }?.objection
    }

    /// This is asked around each phase, so it leaves out the checks that compare surveys.
    private static func finalComplaint(about record: CaseRecord) -> Complaint? {
        var quick: [any Check.Type] = [
            WritesCheck.self, CrashCheck.self, StoreOutageCheck.self, WorkloadCheck.self, ServicesCheck.self,
        ]
        if record.isDrill { quick.append(AftermathCheck.self) }
        // A drill also ends if its reboot has lost writes.
        if record.isDrill, record.ledger.readings.last?.occasion == .booted { quick.append(BootCheck.self) }
        return JudgedCase(record).results(of: quick).flatMap(\.complaints).filter(\.isFinal).gravest
    }

    /// Sorts the complaints so that the most useful comes first.
    ///
    /// Lost data and wrong answers come first, because they often explain why the lab is not healthy. Data that the
    /// survey could not see comes late. The gate can accept a change that lacked old data, or of which a part was
    /// not applied. So these causes come last, and mean that nothing else is wrong.
    private static func ranked(_ complaints: [Complaint], in judged: JudgedCase) -> [Complaint] {
        let isLossCertain = isDataLossCertain(in: judged)
        func rank(_ complaint: Complaint) -> Int {
            switch complaint.cause {
            case .answers, .leftBehind: 0
            case .survey: isLossCertain ? 0 : 1
            case .notSeen, .budget: 2
            case .noOldData: 3
            case .notApplied: 4
            default: 1
            }
        }
        return complaints.sorted { rank($0) < rank($1) }
    }

    /// If a change has left a database server down, the survey cannot read its data, which then only seems to be lost.
    private static func isDataLossCertain(in judged: JudgedCase) -> Bool {
        let mayHaveLeftServerDown = judged.isChange && !judged.record.holds
        guard mayHaveLeftServerDown else { return true }

        let differences = judged.surveys.first?.comparison.differences ?? []
        let areServersAsBefore = !differences.contains { $0.item.kind == .server }
        let hasFewerRowsOrFiles = differences.contains(where: \.hasShrunk)
        // Some items, such as volumes, belong to no server. Their loss is real even if a server is down.
        let hasLossOutsideServers = differences.contains { $0.neverHappensByItself && $0.item.server == nil }
        return (areServersAsBefore && hasFewerRowsOrFiles) || hasLossOutsideServers
    }
}
