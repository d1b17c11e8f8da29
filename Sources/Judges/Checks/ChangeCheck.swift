import Basics
import Evidence
import Surveys

/// Adds the parts of a verdict that only a change has: its effects, its unapplied files, and how to undo it.
struct ChangeCheck {
    private let record: CaseRecord
    private let change: ChangeRecord
    private let surveys: [SurveyCheck]
    private let summary: ChangeSummary?

    /// Returns nil unless the case is an applied change.
    init?(_ judged: JudgedCase) {
        guard let change = judged.record.change else { return nil }
        record = judged.record
        self.change = change
        surveys = judged.surveys
        summary = judged.summary
    }

    /// Adds to each failure that a revert will not undo the change, and names the runbook sections that restore the data.
    ///
    /// This applies only to the variant `taken back`, which applies the change and then reverts it. In any other case,
    /// the objections are returned unchanged.
    func namingWayBack(in all: [Objection], of verdict: Verdict) -> [Objection] {
        guard verdict.badNight?.variant == Verdict.ChangeVariant.takenBack.rawValue, record.injected != nil
        else { return all }
        let drills = summary?.restoringDrills(among: change.drills) ?? [:]
        let sectionTitles = drills.keys.sorted().compactMap { change.sections?[$0] }
        let sections = sectionTitles.distinct.map { "\"\($0)\"" }.inWords
        let next =
            sectionTitles.isEmpty
            ? "No drill restores what it has changed. Write down the way back before you deploy it."
            : "The way back is a restore, by the section \(sections). Take a backup just before you deploy this change."
        let warning = Explanation(["a revert will not undo this change"], next: next)
        return all.map { objection in
            guard objection.result == .failed else { return objection }
            var extended = objection
            extended.explanation = warning + objection.explanation
            return extended
        }
    }

    /// Adds the report on the change to the verdict, with its notes and warnings.
    func fill(_ verdict: inout Verdict) {
        verdict.change = report
        for note in surveys.flatMap(\.limits) + (summary?.notes ?? []) { verdict.noteOnce(note) }
        for warning in summary?.warnings ?? [] { verdict.warn(warning) }
        mentionUnappliedFiles(in: &verdict)
    }

    private var report: Verdict.ChangeReport {
        var report = Verdict.ChangeReport()
        report.mayDiffer = record.rules?.mayDiffer ?? []
        report.notApplied = change.notApplied
        report.effects = (record.draft.change?.effects ?? []) + (summary?.effects ?? [])
        report.restoringDrills = summary?.restoringDrills(among: change.drills) ?? [:]
        report.realBackupDrills = summary?.realBackupDrills(in: record)
        report.databases = summary?.databases
        return report
    }

    /// Names the files that did not take effect.
    ///
    /// If no file took effect, ``nothingApplied`` names them instead.
    private func mentionUnappliedFiles(in verdict: inout Verdict) {
        guard change.notApplied.count < change.fileCount else { return }
        // A file without a reason is one that production does not read. The manifest is such a file, but it is not
        // named, because it does take effect: the lab uses its probes.
        let files = change.notApplied.filter { $0.reason != nil || $0.path.fileName != "profile.yml" }
        for group in Self.groups(of: files) {
            let sentence = "This did not take effect in the lab: \(group.words)."
            if group.isForProduction { verdict.warn(sentence) } else { verdict.note(sentence) }
        }
    }

    /// Files that did not take effect for the same reason.
    private struct FileGroup {
        /// The paths and the reason, for messages.
        let words: String
        /// Whether production uses the files; false if only people or drills read them.
        let isForProduction: Bool
    }

    /// Groups the files that did not take effect by their reason.
    private static func groups(of files: [Verdict.ChangeReport.UnappliedFile]) -> [FileGroup] {
        let reasons = files.map(\.reason).distinct
        return reasons.map { reason in
            let paths = files.filter { file in file.reason == reason }.map(\.path)
            let why = reason ?? "only people or drills read it"
            return FileGroup(words: "\(paths.inWords) (\(why))", isForProduction: reason != nil)
        }
    }

    /// An objection if no changed file took effect, or if the lab skipped Ansible plays that production will run.
    var nothingApplied: [Objection] {
        if let missed = MissedPlays.objection(to: change.notApplied) { return [missed] }
        guard change.appliesNothing else { return [] }
        let facts =
            ["no changed file can take effect in the lab"] + Self.groups(of: change.notApplied).map(\.words)
        let next = "If production gets such a file, say how under `provision` or `changes` in the manifest."
        return [.unproven(.notApplied, Explanation(facts, next: next))]
    }
}
