import Basics
import DrillManifest
import Evidence
import Surveys

/// What a case has let pass although it may be wrong, since a right case looks the same in a lab.
enum NotShown {
    /// Each begins with `that`.
    static func claims(in record: CaseRecord) -> [String] {
        guard record.isDrill else { return tags(in: record) + reviewerTokens(in: record) }
        return failedCommands(in: record.section) + standIns(in: record.draft)
    }

    /// A right command fails too if it looks at what is broken.
    private static func failedCommands(in section: CaseRecord.Section) -> [String] {
        let lines = (section.failedLines ?? []).distinct.map { "line \($0)" }
        return lines.isEmpty ? [] : ["that the commands which failed are right (\(lines.inWords))"]
    }

    private static func standIns(in verdict: Verdict) -> [String] {
        func isUsed(_ standIn: ParityManifest.Component, by words: String) -> Bool {
            verdict.sandbox.substitutions.contains { $0.component == standIn.component }
                && verdict.steps.contains { $0.command.contains(words) }
        }
        return (isUsed(.vaultsPod, by: "vault ") ? ["that Vault's pod has the name in the section"] : [])
            + (isUsed(.homeFiles, by: "/safe/") ? ["that your home has the section's files of keys"] : [])
    }

    private static func tags(in record: CaseRecord) -> [String] {
        let tags = record.change?.ignored?.newTags(in: record.survey) ?? []
        return tags.isEmpty ? [] : ["that your registry has \(tags.inWords)"]
    }

    private static func reviewerTokens(in record: CaseRecord) -> [String] {
        guard let survey = record.survey, let after = survey.readings.first?.after else { return [] }
        let earlier = survey.before.hasReviewerToken
        return after.hasReviewerToken.filter { $0.value && earlier[$0.key] != true }.keys.sorted()
            .map { "that the reviewer token of \($0) never ends" }
    }
}
