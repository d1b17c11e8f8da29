import Basics
import DrillManifest
import Surveys

/// The notes and warnings that a verdict reports for a comparison of surveys.
struct SurveyWords {
    let caseName: String
    let rules: RecoveryRules
    /// The findings under the rules of the newest schema.
    let all: SurveyComparison
    /// The findings under the rules of this case's schema.
    let counted: SurveyComparison
    /// For each service that this case damages, the data that no drill ever destroys.
    ///
    /// For example, the case drops an app's database, but no drill deletes its uploads. Their restore is then never
    /// tested.
    var neverDestroyed: [String: [String]] = [:]

    /// Returns notes about the items that were not compared in full.
    func notes(unread: [String], isFirstReading: Bool) -> [String] {
        var notes = sentence("The survey did not read", unread)
        notes += sentence("These are so large that only counts or sizes were compared", counted.onlyCounted)
        // The remaining notes matter only if a difference can fail the case.
        guard rules.schema.judgesBySurvey else { return notes }
        // Restoring empty data proves nothing, so tell the user. It is enough to say that for the first survey.
        if isFirstReading {
            notes += sentence(
                "The fault destroyed only data that was empty before the case", all.emptyData,
                then: "To drill with old data, add a step that writes some to `provision`.")
        }
        let notesOnAcceptedRows = all.allowances
        return notes + notesOnAcceptedRows
    }

    var warnings: [String] {
        guard rules.schema.judgesBySurvey else {
            return counted.differences.isEmpty ? [] : [warning(of: counted, underSchema: 3)]
        }
        return warningsOnOutdatedEntries + warningsOnNewestSchema + warningsOnHarmlessLosses
            + warningsOnUndrilledData
    }

    /// Warnings about entries of `mayDiffer` that the user should remove.
    ///
    /// Such an entry allows the data files of a database server to differ. It is not needed if the survey can compare a
    /// dump of that server, and it could hide a real loss.
    private var warningsOnOutdatedEntries: [String] {
        all.outdatedDeclarations.sorted { $0.key < $1.key }.map { server, entries in
            "In case `\(caseName)`, remove `\(entries.joined(separator: "` and `"))` from `mayDiffer`. "
                + "The survey can now read `\(server)`, and such an entry can hide the loss of its data."
        }
    }

    private var warningsOnNewestSchema: [String] {
        guard counted.differences.isEmpty else { return [] }
        let wouldFail = !all.differences.isEmpty
        let wouldBecomeUnproven = counted.unseen.isEmpty && !all.unseen.isEmpty
        return wouldFail || wouldBecomeUnproven ? [warning(of: all, underSchema: 4)] : []
    }

    private var warningsOnHarmlessLosses: [String] {
        let lostCaches = sentence(
            "In case `\(caseName)`, logs, caches or backups are gone", all.tolerated.map(\.words),
            then:
                "If you need them, restore them, and name their folder under `data`. A pod needs a claim for them."
        )
        let lostShortLivedItems = sentence(
            "In case `\(caseName)`, these were destroyed and did not come back", all.excused.map(\.words),
            then: "That does not fail the case, since they also come and go without a fault.")
        let lostTimes = sentence(
            "In case `\(caseName)`, files came back with new modification times", all.foldersWithNewTimes,
            then: "If a program reads those times, as a mail server does, restore them too.")
        return lostCaches + lostShortLivedItems + lostTimes
    }

    private var warningsOnUndrilledData: [String] {
        let advice =
            "So it is not known whether the runbook restores it. Add it to the fault of case `\(caseName)`."
        return neverDestroyed.sorted { $0.key < $1.key }.flatMap { service, places in
            sentence("No drill destroys this data of \(service)", places, then: advice)
        }
    }

    /// Returns one text of the form `WORDS: LIST. ADVICE`, or no text if the list is empty.
    private func sentence(_ words: String, _ list: [String], then advice: String? = nil) -> [String] {
        guard !list.isEmpty else { return [] }
        let statement = "\(words): \(Explanation(list).brief.sentence)."
        guard let advice else { return [statement] }
        return ["\(statement) \(advice)"]
    }

    private func warning(of comparison: SurveyComparison, underSchema schema: Int) -> String {
        let wouldFail = !comparison.differences.isEmpty
        let result = wouldFail ? "fail" : "be unproven"
        let findings = wouldFail ? comparison.differences : comparison.unseen
        let advice = comparison.advice[0]
        return "With `schema: \(schema)`, case `\(caseName)` would \(result): \(findings.summary). \(advice)"
    }
}
