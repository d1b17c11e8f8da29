import Basics
import Evidence
import Surveys

/// Decides whether all data is still saved after a recovery that has changed settings, accounts or roles.
struct SavedAgainCheck {
    private let backups: BackupCheck
    private let allowed: Declarations

    /// Nil unless the jobs have run.
    init?(_ record: CaseRecord) {
        guard let survey = record.survey, let before = survey.savedBefore, let after = survey.savedAfter,
            let last = survey.readings.last?.after
        else { return nil }
        var origins = Origins()
        origins.backups = before.copies.merging(after.copies) { $0.union($1) }
        let kept = KeptData(
            from: survey.before, to: last, origins: origins, churn: survey.churn(for: last, at: 0))
        backups = BackupCheck(
            before: before, after: after, kept: kept, data: DataItems(in: last, origins: origins),
            copies: survey.before.copies)
        allowed = Declarations(
            patterns: (record.rules?.mayDiffer ?? []).filter { $0.hasPrefix("backup of ") })
    }

    var usedDeclarations: [String] { backups.gaps.flatMap { allowed.matching($0.entry) } }

    func objections(filling verdict: inout Verdict) -> [Objection] {
        let facts = backups.gaps.filter { allowed.matching($0.entry).isEmpty }.map {
            "\($0.what): \($0.words)"
        }
        verdict.add(
            .init(
                name: "scheduled jobs after the recovery", holds: facts.isEmpty,
                seen: facts.first ?? backups.success))
        guard !facts.isEmpty else { return [] }
        return [
            .failed(
                .backup,
                Explanation(
                    ["a backup no longer works"] + facts,
                    next: "Have the section give its changes to this job too."))
        ]
    }
}
