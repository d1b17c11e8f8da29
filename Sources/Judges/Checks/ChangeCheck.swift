import Basics
import Evidence
import Surveys

/// Adds to a verdict what only a change has: its effects, the files that were not applied, and the way back.
struct ChangeCheck {
    private let record: CaseRecord
    private let change: ChangeRecord
    private let surveys: [SurveyCheck]
    private let summary: ChangeSummary?

    /// Nil unless the case is an applied change.
    init?(_ judged: JudgedCase) {
        guard let change = judged.record.change else { return nil }
        record = judged.record
        self.change = change
        surveys = judged.surveys
        summary = judged.summary
    }

    /// If a change could not be taken back, adds to each failure which section restores its data.
    func namingWayBack(in all: [Objection], of verdict: Verdict) -> [Objection] {
        guard verdict.badNight?.variant == Verdict.ChangeVariant.takenBack.rawValue, record.injected != nil
        else { return all }
        let drills = summary?.restoringDrills(among: change.drills) ?? [:]
        let restoring = drills.keys.sorted().compactMap { change.sections?[$0] }
        let sections = restoring.distinct.map { "\"\($0)\"" }.inWords
        let next =
            restoring.isEmpty
            ? "No drill restores what it has changed. Write down the way back before you deploy it."
            : "The way back is a restore, by the section \(sections). Take a backup just before you deploy this change."
        return all.map { one in
            var longer = one
            if one.result == .failed {
                longer.explanation =
                    Explanation(["a revert will not undo this change"], next: next) + one.explanation
            }
            return longer
        }
    }

    func fill(_ verdict: inout Verdict) {
        var part = Verdict.ChangeReport()
        part.mayDiffer = record.rules?.mayDiffer ?? []
        part.notApplied = change.notApplied
        part.effects = (record.draft.change?.effects ?? []) + (summary?.effects ?? [])
        part.restoringDrills = summary?.restoringDrills(among: change.drills) ?? [:]
        part.realBackupDrills = summary?.realBackupDrills(in: record)
        part.databases = summary?.databases
        verdict.change = part
        for note in surveys.flatMap(\.limits) + (summary?.notes ?? []) { verdict.noteOnce(note) }
        for warning in summary?.warnings ?? [] { verdict.warn(warning) }
        guard change.notApplied.count < change.fileCount else { return }
        // The manifest's probes are used even if production gets nothing from it.
        let files = change.notApplied.filter { $0.reason != nil || $0.path.fileName != "profile.yml" }
        for group in Self.groups(of: files) {
            let sentence = "This did not take effect in the lab: \(group.words)."
            if group.isForProduction { verdict.warn(sentence) } else { verdict.note(sentence) }
        }
    }

    /// Files that could not take effect, by their reasons.
    private static func groups(of files: [Verdict.ChangeReport.UnappliedFile]) -> [(
        words: String, isForProduction: Bool
    )] {
        files.map(\.reason).distinct.map { reason in
            let paths = files.filter { $0.reason == reason }.map(\.path)
            return ("\(paths.inWords) (\(reason ?? "only people or drills read it"))", reason != nil)
        }
    }

    var nothingApplied: [Objection] {
        if let missed = MissedPlays.objection(to: change.notApplied) { return [missed] }
        guard change.appliesNothing else { return [] }
        let facts =
            ["no changed file can take effect in the lab"] + Self.groups(of: change.notApplied).map(\.words)
        let next = "If production gets such a file, say how under `provision` or `changes` in the manifest."
        return [.unproven(.notApplied, Explanation(facts, next: next))]
    }
}
