import Basics
import Evidence
import Surveys

/// The effects, warnings, notes and advice that a verdict reports for an applied change.
struct ChangeSummary {
    private let record: CaseRecord
    private let before: LabSurvey
    private let comparisons: [SurveyComparison]
    private let harmless: HarmlessEffects
    private let groups: EffectGroups
    /// One effect for each item that is lost, that could not be checked, or whose loss `--may-differ` allows.
    private let findings: [Effect]
    /// One effect for each item that has changed without a loss of data.
    private let others: [Effect]
    /// The differences that the user has allowed with `--may-differ`.
    private let allowed: Declarations
    /// The comparison of the scheduled jobs; nil unless they have run both before and after the change.
    private(set) var backups: BackupCheck?

    /// Returns nil if the lab was not surveyed after the change.
    init?(of record: CaseRecord, comparisons: [SurveyComparison]) {
        guard let survey = record.survey, let harmless = survey.harmlessEffects, let last = comparisons.last
        else { return nil }
        self.record = record
        self.comparisons = comparisons
        self.harmless = harmless
        groups = EffectGroups(of: harmless)
        before = survey.before
        allowed = Declarations(patterns: record.rules?.mayDiffer ?? [])
        let unseen = Self.merged(\.unseen, of: comparisons)
        let declared = Self.merged(\.declared, of: comparisons)
        findings =
            Effect.all(.lost, of: last.differences) + Effect.all(.notSeen, of: unseen)
            + Effect.all(.declared, of: declared)
        others = harmless.each
        if let savedBefore = record.change?.savedBefore, let savedAfter = record.change?.savedAfter,
            var origins = survey.origins?.afterTheChange
        {
            origins.backups.merge(savedAfter.copies) { old, new in old.union(new) }
            let data = DataItems(in: survey.readings[0].after, origins: origins)
            backups = BackupCheck(
                before: savedBefore, after: savedAfter, kept: harmless.kept, data: data, copies: before.copies
            )
        }
    }

    /// Joins the same list of findings, such as `unseen`, from all comparisons.
    ///
    /// If the last comparison has a finding for an item, the earlier findings for that item are left out.
    private static func merged(
        _ list: (SurveyComparison) -> [SurveyComparison.ItemFinding], of comparisons: [SurveyComparison]
    ) -> [SurveyComparison.ItemFinding] {
        let latest = comparisons.last.map(list) ?? []
        let latestIDs = Set(latest.map(\.item.id))
        let earlier = comparisons.dropLast().flatMap(list)
        return latest + earlier.filter { !latestIDs.contains($0.item.id) }
    }

    /// The problems with backups and jobs that no entry of `--may-differ` allows.
    var gaps: [BackupCheck.Gap] { backups?.gaps.filter { allowed.matching($0.entry).isEmpty } ?? [] }

    /// The text that the verdict shows if the data check has no objection.
    var success: String {
        if findings.isEmpty { return "all old data is still there" }
        let isDeclared = findings.allSatisfy { $0.kind == .declared }
        return isDeclared ? "nothing is lost but what is declared" : "nothing was lost before the reboot"
    }

    /// All effects of the change on items, backups and probes, ordered by their kind.
    var effects: [Verdict.ChangeReport.Effect] {
        let ofBackups = (backups?.gaps ?? []).map { gap in
            let isDeclared = !allowed.matching(gap.entry).isEmpty
            return Verdict.ChangeReport.Effect(isDeclared ? .declared : .lost, gap.what, gap.words)
        }
        let failedProbes = (record.draft.probeFailedSeconds ?? [:]).sorted { $0.key < $1.key }
        let ofProbes = failedProbes.map { probe, seconds in
            Verdict.ChangeReport.Effect(.changed, "probe \(probe)", "failed for about \(seconds.asTime)")
        }
        let joined = Effect.joiningPrograms(others, besides: harmless.kept.data)
        let ofItems = (findings + HarmlessEffects.listing(joined)).map(grouped)
        return (ofItems + ofBackups + ofProbes).orderedByKind
    }

    /// Converts an effect for the verdict, and adds the group under which reports show it.
    private func grouped(_ effect: Effect) -> Verdict.ChangeReport.Effect {
        var listed = Verdict.ChangeReport.Effect(effect)
        listed.grouping = .init(
            group: groups.name(for: effect), noun: groups.noun(for: effect), count: effect.count,
            rewrittenTable: effect.isRewrite ? effect.item.name : nil)
        return listed
    }

    /// A summary of the tables in each database; nil if the lab has no tables.
    var databases: [Verdict.ChangeReport.Database]? {
        let tolerated = Effect.all(.lost, of: comparisons[0].tolerated)
        let summaries = groups.databases(after: findings + others + tolerated)
        if summaries.isEmpty { return nil }
        return summaries.map { .init(name: $0.name, tables: $0.tables, unchanged: $0.unchanged) }
    }

    /// The effects without any text that could quote a real backup.
    var withheldEffects: [Effect] {
        let origins = record.survey?.origins ?? Origins()
        return Effect.withheld(findings + others, installed: origins.afterTheChange.installed)
    }

    var warnings: [String] {
        let toleratedLosses = Effect.all(.lost, of: comparisons[0].tolerated).map { loss in
            "This is taken for a migration's own version or for the data of an `emptyDir`: \(loss.what): \(loss.detail)."
        }
        let requiredColumns = harmless.newlyRequiredColumns.map { column in
            "`\(column)` is now required and has no default. Each insert that leaves it out will fail."
        }
        let migratedEmptyTables = emptyTables.filter(\.isMigrated).map(\.sentence)
        let backupWarnings = backups?.warnings ?? []
        return toleratedLosses + requiredColumns + migratedEmptyTables + backupWarnings + forgottenFolders
    }

    /// The tables that are empty in the lab, so that no loss in them can be seen.
    ///
    /// Only the main case of a change lists them. A variant, such as `applied twice`, would repeat the same list. A case
    /// on a restored real backup needs no list, because its empty tables are empty in production too.
    private var emptyTables: [EmptyTables] {
        guard record.draft.case == Verdict.applyCase else { return [] }
        return EmptyTables.all(in: harmless.kept.data, after: findings + others, churn: harmless.churn)
    }

    private var forgottenFolders: [String] {
        guard let after = record.survey?.readings.first?.after else { return [] }
        return harmless.kept.warningsOfForgottenFolders(from: before, to: after)
    }

    var notes: [String] {
        var notes: [String] = []
        if !harmless.endedUnits.isEmpty {
            notes.append("These have ended by themselves, with status 0: \(harmless.endedUnits.inWords).")
        }
        let remade = before.items.filter { record.survey?.origins?.remadeFiles?.contains($0.id) == true }
        if !remade.isEmpty {
            notes.append(
                "These are no data, since a restart of their service makes them again: \(remade.map(\.label).inWords)."
            )
        }
        let databases = emptyTables.filter { !$0.isMigrated }.map(\.database)
        if !databases.isEmpty {
            notes.append(
                "These have empty tables in the lab, in which no loss can be seen: \(databases.inWords).")
        }
        guard let unsaved = backups?.neverSaved, !unsaved.isEmpty else { return notes }
        return notes + ["No job was seen to save these, with or without the change: \(unsaved.inWords)."]
    }

    /// Returns advice for the objection that decides the result; nil if the objection's reason says enough.
    func advice(on cause: Verdict.Cause?) -> String? {
        let undeclared = findings.filter { $0.kind != .declared }
        let entries = (undeclared.entries + gaps.map(\.entry)).distinct
        guard !entries.isEmpty, [.survey, .notSeen, .backup].contains(cause) else { return nil }
        let options = entries.asMayDifferOptions
        return cause == .notSeen
            ? "Check this data yourself, and then add \(options)"
            : "Correct the change. Only if production can do without all of this, add \(options)"
    }

    /// Finds the drills that restore data which the change has touched.
    ///
    /// - Returns: For the name of each such drill, the labels of the touched data that the drill restores.
    func restoringDrills(among drills: [String: Targets]) -> [String: [String]] {
        let data = harmless.kept.data
        let labels = Set(data.parts(touchedBy: findings + others, in: before).map(\.label))
            .union(backups?.labelsOfDataWithChangedBackup(given: others) ?? [])
            .union(emptyTables.filter(\.isMigrated).map(\.database))
        var labelsByDrill: [String: [String]] = [:]
        for part in data.parts where labels.contains(part.label) {
            for drill in Self.bestDrills(restoring: part, among: drills) {
                labelsByDrill[drill, default: []].append(part.label)
            }
        }
        return labelsByDrill
    }
}

extension ChangeSummary {
    /// Returns the quickest drills that restore one database, volume or folder.
    ///
    /// A drill that destroys a whole machine takes far longer than a drill that destroys only data. So the drills that
    /// destroy only data are returned. If there are none, one drill that destroys a machine is returned.
    private static func bestDrills(restoring part: LabData.Part, among drills: [String: Targets]) -> [String]
    {
        let restoring = drills.filter { _, targets in targets.touches(part) }
        let dataOnly = restoring.filter { _, targets in targets.machines.isEmpty }
        return dataOnly.isEmpty ? Array(restoring.keys.sorted().prefix(1)) : dataOnly.keys.sorted()
    }
}

extension EmptyTables {
    fileprivate var sentence: String {
        "These tables of `\(database)` are empty in the lab, so no loss in them can be seen: \(names.inWords). "
            + "To try the change on production's data, add `--after DRILL` (docs/changes.md)."
    }
}

extension Verdict.ChangeReport.Effect {
    init(_ effect: Effect) {
        let kind: Kind =
            switch effect.kind {
            case .lost: .lost
            case .notSeen: .notSeen
            case .declared: .declared
            case .removed: .removed
            case .changed: .changed
            case .added: .added
            }
        self.init(kind, effect.what, effect.detail)
    }
}
