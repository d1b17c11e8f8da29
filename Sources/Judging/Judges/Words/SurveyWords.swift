import Basics
import Surveys

/// The notes and warnings that a verdict reports for a comparison of surveys.
struct SurveyWords {
    let caseName: String
    let comparison: SurveyComparison
    /// For each service that this case damages, the data that no drill ever destroys.
    ///
    /// For example, the case drops an app's database, but no drill deletes its uploads. Their restore is then never
    /// tested.
    var neverDestroyed: [String: [String]] = [:]

    /// Returns notes about the items that were not compared in full.
    func notes(unread: [String]) -> [String] {
        var notes = sentence("The survey did not read", unread)
        notes += sentence(
            "These are so large that only counts or sizes were compared", comparison.onlyCounted)

        let notesOnAcceptedRows = comparison.allowances
        return notes + notesOnAcceptedRows
    }

    var notesOnRecovery: [String] { notesOnHarmlessLosses + notesOnUndrilledData }

    /// Warnings about entries of `mayDiffer` that the user should remove.
    ///
    /// Such an entry allows the data files of a database server to differ. It is not needed if the survey can compare a
    /// dump of that server, and it could hide a real loss.
    var warningsOnOutdatedEntries: [String] {
        comparison.outdatedDeclarations.sorted { $0.key < $1.key }.map { server, entries in
            "In case `\(caseName)`, remove `\(entries.joined(separator: "` and `"))` from `mayDiffer`. "
                + "The survey can now read `\(server)`, and such an entry can hide the loss of its data."
        }
    }

    private var notesOnHarmlessLosses: [String] {
        let lostCaches = sentence(
            "Logs, caches or backups are gone", comparison.tolerated.map(\.words),
            then:
                "If you need them, restore them, and name their folder under `data`. A pod needs a claim for them."
        )
        let lostShortLivedItems = sentence(
            "These were destroyed and did not come back",
            comparison.excused.map(\.words),
            then: "That does not fail the case, since they also come and go without a fault.")
        let lostTimes = sentence(
            "Files came back with new modification times",
            comparison.foldersWithNewTimes,
            then: "If a program reads those times, as a mail server does, restore them too.")
        return lostCaches + lostShortLivedItems + lostTimes
    }

    private var notesOnUndrilledData: [String] {
        let advice = "To drill its restore, add it to the fault of case `\(caseName)`."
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

}
