import Basics
import Evidence
import Surveys

/// Adds the parts of a verdict that only a change has: its effects, and how to undo it.
struct ChangeReporter {
    private let record: CaseRecord
    private let change: ChangeRecord
    private let surveys: [ComparedSurvey]
    private let summary: ChangeSummary?

    /// Returns nil unless the case is an applied change.
    init?(_ judged: JudgedCase) {
        guard let change = judged.record.change else { return nil }
        record = judged.record
        self.change = change
        surveys = judged.surveys
        summary = judged.summary
    }

    /// The words that begin a failure of the variant `taken back`; nil for any other case.
    ///
    /// That variant applies the change and then reverts it. So a failure shows that a revert is not enough, and that
    /// the way back is a restore.
    var wayBack: Explanation? {
        let isRevertVariant = record.draft.badNight?.variant == Verdict.ChangeVariant.takenBack.rawValue
        guard isRevertVariant, record.injected != nil else { return nil }
        return Explanation(["a revert will not undo this change"], next: adviceOnWayBack)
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
        let ofMissingStore = verdict.hasNoStore == true ? [Verdict.missingStore] : []
        let notesOnLab = ofMissingStore + (summary?.notesOnLab ?? [])
        if !notesOnLab.isEmpty { verdict.change?.notesOnLab = notesOnLab }

    }

    private var report: Verdict.ChangeReport {
        var report = Verdict.ChangeReport()
        report.mayDiffer = record.rules?.mayDiffer ?? []
        report.notApplied = change.notApplied
        report.applied = change.applied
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
        report.drillsOfUntouchedData = summary?.drillsOfUntouchedData(among: change.drills)
        report.realBackupDrills = summary?.realBackupDrills(in: record)
        report.databases = summary?.databases
        return report
    }

}
