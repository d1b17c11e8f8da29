import Basics
import Evidence
import Findings
import Surveys

/// Checks what a recovery has left behind: a secret in a new place, new access, or a new setting of an old thing.
///
/// A change may give access on purpose, so there it is an effect, unless a stranger gets it.
struct AftermathCheck: Check {
    private let record: CaseRecord
    private let survey: SurveyRecord
    private let after: LabSurvey

    init?(_ judged: JudgedCase) {
        guard let survey = judged.record.survey, let first = survey.readings.first else { return nil }
        record = judged.record
        self.survey = survey
        after = first.after
    }

    var findings: [any CaseFinding] { record.isDrill ? secrets + access + settings : access + endingTokens }

    private var secrets: [PlainFinding] {
        guard let search = record.secrets, let found = search.after else { return [] }
        return found.new(since: search.before, renewed: search.renewed).map { place, names in
            let secrets = names.count == 1 ? "secret" : "secrets"
            return harm(
                "Keep the secret out of this place.", place, "now has the \(secrets) \(names.inWords)")
        }
    }

    /// A real backup brings production's accounts.
    private var access: [PlainFinding] {
        guard record.surveysData else { return [] }
        return NewAccess.all(from: survey.before, to: after).map { access in
            let more =
                access.deeds.count > 2 ? ", and do \((access.deeds.count - 2).counting("more thing"))" : ""
            let text = "may now \(access.deeds.prefix(2).joined(separator: " and "))\(more)"
            if record.isDrill { return harm("Have the section take this access back.", access.holder, text) }
            return access.isOfStranger
                ? harm("Correct the change.", access.holder, text)
                : PlainFinding(.effect(.added), .leftBehind, access.holder, text)
        }
    }

    /// Such a token works for as long as any case lasts.
    private var endingTokens: [PlainFinding] {
        guard !after.hasLastingToken else { return [] }
        let hadNone = survey.before.hasReviewerToken.filter { !$0.value }.keys.sorted()
        return hadNone.filter { after.hasReviewerToken[$0] == true }.map { path in
            PlainFinding(
                .doubt(check: "Take it from a Secret of its service account, or check yourself when it ends"),
                .leftBehind, "vault: reviewer token of \(path)",
                "will end, since no Secret has a lasting token, and no pod can log in after that")
        }
    }

    private var settings: [PlainFinding] {
        (additions?.settings ?? []).map {
            harm("Have the section take this setting back.", $0.entry, $0.detail)
        }
    }

    private var additions: Additions? {
        guard record.isDrill, record.surveysData else { return nil }
        return Additions(
            from: survey.before, to: after, history: survey.history, churn: survey.churn(for: after, at: 0))
    }

    /// No quiet run and no reboot takes it away.
    private func harm(_ remedy: String, _ subject: String, _ text: String) -> PlainFinding {
        var finding = PlainFinding(.harm(remedy: remedy), .leftBehind, subject, text)
        finding.isFinal = record.isDrill
        return finding
    }

    func report(in verdict: inout Verdict) {
        guard let labels = additions?.labels, !labels.isEmpty, !record.withholdsOutput else { return }
        verdict.left = Array(labels.prefix(100))
    }
}
