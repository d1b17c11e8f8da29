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

    /// Adds advice on how to undo the change to each failure of the variant `taken back`.
    ///
    /// That variant applies the change and then reverts it. So a failure shows that a revert is not enough, and that
    /// the way back is a restore. The objections of any other case are returned unchanged.
    func namingWayBack(in all: [Objection], of verdict: Verdict) -> [Objection] {
        let isRevertVariant = verdict.badNight?.variant == Verdict.ChangeVariant.takenBack.rawValue
        let hasBegunToApply = record.injected != nil
        guard isRevertVariant, hasBegunToApply else { return all }
        let warning = Explanation(["a revert will not undo this change"], next: adviceOnWayBack)
        return all.map { objection in
            guard objection.result == .failed else { return objection }
            var extended = objection
            extended.explanation = warning + objection.explanation
            return extended
        }
    }

    private var adviceOnWayBack: String {
        let drills = summary?.restoringDrills(among: change.drills) ?? [:]
        let sectionTitles = drills.keys.sorted().compactMap { change.sections?[$0] }
        guard !sectionTitles.isEmpty else {
            return "No drill restores what it has changed. Write down the way back before you deploy it."
        }
        let sections = sectionTitles.distinct.map { "\"\($0)\"" }.inWords
        return
            "The way back is a restore, by the section \(sections). Take a backup just before you deploy this change."
    }

    func fill(_ verdict: inout Verdict) {
        verdict.change = report
        for note in surveys.flatMap(\.limits) + (summary?.notes ?? []) { verdict.noteOnce(note) }
        for note in summary?.notesOnLab ?? [] { verdict.noteOnce(note) }
        let ofMissingStore = (verdict.notes ?? []).filter { $0.hasPrefix(Verdict.missingStore) }
        let notesOnLab = ofMissingStore + (summary?.notesOnLab ?? [])
        if !notesOnLab.isEmpty { verdict.change?.notesOnLab = notesOnLab }
        for warning in summary?.warnings ?? [] { verdict.warn(warning) }
        mentionUnappliedFiles(in: &verdict)
    }

    /// Sorts the warnings, because a terminal shows only the first few.
    ///
    /// First comes what the change does to services and their clients, and then what it does to jobs and data. Last
    /// comes what is the same without the change.
    func orderWarnings(in verdict: inout Verdict) {
        guard let all = verdict.warnings else { return }
        let ofSummary = Set(summary?.warnings ?? [])
        let ofBase = all.filter { $0.contains(/(also|even|fails) without the change/) }
        let ofChange = all.filter { !ofBase.contains($0) }
        verdict.warnings =
            ofChange.filter { !ofSummary.contains($0) } + ofChange.filter(ofSummary.contains) + ofBase
    }

    private var report: Verdict.ChangeReport {
        var report = Verdict.ChangeReport()
        report.mayDiffer = record.rules?.mayDiffer ?? []
        report.notApplied = change.notApplied
        if change.appliesNothing { report.appliesNothing = true }
        report.planDigests = record.draft.change?.planDigests
        report.changesNothing = change.changesNothing
        report.images = change.images
        report.onlyApps = change.plan.apps?.namespaces
        let ofLab = summary?.effects ?? []
        let losses = ofLab.prefix { [.lost, .notSeen, .declared].contains($0.kind) }
        report.effects =
            (record.draft.change?.effects ?? []) + losses + (change.images ?? []).map(\.effect)
            + ofLab.dropFirst(losses.count)
        report.restoringDrills = summary?.restoringDrills(among: change.drills) ?? [:]
        report.realBackupDrills = summary?.realBackupDrills(in: record)
        report.databases = summary?.databases
        return report
    }

    /// Names the changed files that did not take effect: in a warning if production uses them, and otherwise in a note.
    ///
    /// If no file took effect, ``nothingApplied`` names them instead.
    private func mentionUnappliedFiles(in verdict: inout Verdict) {
        let hasAnyFileTakenEffect = change.notApplied.count < change.fileCount
        guard hasAnyFileTakenEffect else { return }
        // Production does not read `profile.yml`, but the lab does. So it would be wrong to say that it had no effect.
        let files = change.notApplied.filter { !Self.isUndeployedManifest($0) }
        for group in Self.groups(of: files) {
            let sentence = "This did not take effect in the lab: \(group.words)."
            if group.isForProduction { verdict.warn(sentence) } else { verdict.note(sentence) }
        }
    }

    private static func isUndeployedManifest(_ file: Verdict.ChangeReport.UnappliedFile) -> Bool {
        let isReadByProduction = file.reason != nil
        return !isReadByProduction && file.path.fileName == "profile.yml"
    }

    /// Files that did not take effect for the same reason.
    private struct FileGroup {
        /// The paths and the reason, for messages.
        let words: String
        /// Whether production uses the files; false if only people or drills read them.
        let isForProduction: Bool
    }

    /// The reason is nil for a file that production does not read, such as a document.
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
        if let unbuilt = UnbuiltImage.objection(to: change.notApplied) { return [unbuilt] }
        guard change.appliesNothing else { return [] }
        let facts =
            ["no changed file can take effect in the lab"] + Self.groups(of: change.notApplied).map(\.words)
        let next = "If production gets such a file, say how under `provision` or `changes` in the manifest."
        return [.unproven(.notApplied, Explanation(facts, next: next))]
    }
}
