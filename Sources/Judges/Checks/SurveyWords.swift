import Basics
import Surveys

/// The notes and warnings that a verdict reports for a comparison of surveys.
struct SurveyWords {
    let caseName: String
    let rules: RecoveryRules
    /// The full comparison, as the newest schema makes it.
    let all: SurveyComparison
    /// The part of the comparison that counts under the schema of the case's manifest.
    let found: SurveyComparison
    /// For each service that has lost data in the case, its data that no drill destroys.
    var neverDestroyed: [String: [String]] = [:]

    /// Returns notes about the items that were not compared in full.
    func notes(unread: [String], isFirst: Bool) -> [String] {
        let limits =
            sentence("The survey did not read", unread)
            + sentence("These are so large that only counts or sizes were compared", found.onlyCounted)
        guard rules.areEnforced else { return limits }
        let empty = sentence(
            "The fault destroyed only data that was empty before the case", all.emptyData,
            then: "To drill with old data, add a step that writes some to `provision`.")
        return limits + (isFirst ? empty : []) + all.allowances
    }

    /// Warnings about differences that only a newer schema counts, and about losses that do not fail the case.
    var warnings: [String] {
        guard rules.areEnforced else {
            return found.differences.isEmpty ? [] : [warning(of: found, underSchema: 3)]
        }
        var warnings = all.outdatedDeclarations.sorted { $0.key < $1.key }.map { server, entries in
            "In case `\(caseName)`, remove `\(entries.joined(separator: "` and `"))` from `mayDiffer`. "
                + "The survey can now read `\(server)`, and such an entry can hide the loss of its data."
        }
        if found.differences.isEmpty,
            !all.differences.isEmpty || (found.unseen.isEmpty && !all.unseen.isEmpty)
        {
            warnings.append(warning(of: all, underSchema: 4))
        }
        warnings += sentence(
            "In case `\(caseName)`, logs, caches or backups are gone", all.tolerated.map(\.words),
            then:
                "If you need them, restore them, and name their folder under `data`. A pod needs a claim for them."
        )
        warnings += sentence(
            "In case `\(caseName)`, these were destroyed and did not come back", all.excused.map(\.words),
            then: "That does not fail the case, since they also come and go without a fault.")
        warnings += sentence(
            "In case `\(caseName)`, files came back with new modification times", all.foldersWithNewTimes,
            then: "If a program reads those times, as a mail server does, restore them too.")
        for (service, places) in neverDestroyed.sorted(by: { $0.key < $1.key }) {
            warnings += sentence(
                "No drill destroys this data of \(service)", places,
                then:
                    "So it is not known whether the runbook restores it. Add it to the fault of case `\(caseName)`."
            )
        }
        return warnings
    }

    /// A sentence that ends in a list; none if the list is empty.
    private func sentence(_ words: String, _ list: [String], then more: String? = nil) -> [String] {
        list.isEmpty
            ? [] : ["\(words): \(Explanation(list).brief.sentence)." + (more.map { " \($0)" } ?? "")]
    }

    private func warning(of found: SurveyComparison, underSchema schema: Int) -> String {
        let (result, findings) =
            found.differences.isEmpty ? ("be unproven", found.unseen) : ("fail", found.differences)
        return
            "With `schema: \(schema)`, case `\(caseName)` would \(result): \(findings.summary). \(found.advice[0])"
    }
}
