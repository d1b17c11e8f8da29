import Basics
import Evidence
import Findings
import Surveys

/// The effects and notes that a verdict reports for an applied change.
struct ChangeSummary {
    private let record: CaseRecord
    private let before: LabSurvey
    private let comparisons: [SurveyComparison]
    private let harmless: HarmlessEffects
    private let groups: EffectGroups
    /// The effects that matter for the data: losses, unchecked items, and differences allowed by `--may-differ`.
    private let findings: [Effect]
    /// One effect for each item that has changed without a loss of data.
    private let others: [Effect]
    private let allowed: Declarations
    /// The comparison of the scheduled jobs; nil unless they have run both before and after the change.
    private(set) var backups: JobComparison?

    /// Returns nil if the lab was not surveyed after the change.
    ///
    /// - Parameter comparisons: For each survey after the change, in order, its comparison with the unchanged lab.
    init?(of record: CaseRecord, comparisons: [SurveyComparison]) {
        guard let survey = record.survey, let harmless = survey.harmlessEffects, !comparisons.isEmpty
        else { return nil }
        self.record = record
        self.comparisons = comparisons
        self.harmless = harmless
        groups = EffectGroups(of: harmless)
        before = survey.before
        allowed = Declarations(patterns: record.rules?.mayDiffer ?? [])
        findings = Self.findings(in: comparisons)
        others = harmless.each
        backups = Self.compareJobs(of: record, survey: survey, kept: harmless.kept)
    }

    private static func findings(in comparisons: [SurveyComparison]) -> [Effect] {
        let lost = Effect.all(.lost, of: comparisons.last?.differences ?? [])
        let unchecked = Effect.all(.notSeen, of: merged(\.unseen, of: comparisons))
        let allowedByUser = Effect.all(.declared, of: merged(\.declared, of: comparisons))
        return lost + unchecked + allowedByUser
    }

    /// Returns nil unless the jobs have run both before and after the change.
    private static func compareJobs(of record: CaseRecord, survey: SurveyRecord, kept: KeptData)
        -> JobComparison?
    {
        guard let savedBefore = record.change?.savedBefore, let savedAfter = record.change?.savedAfter,
            var origins = survey.origins?.afterTheChange
        else { return nil }
        // The files that the jobs write after the change are backups, and must not be taken for data.
        origins.backups.merge(savedAfter.copies) { old, new in old.union(new) }
        let dataAfterChange = DataItems(in: survey.readings[0].after, origins: origins)
        return JobComparison(
            before: savedBefore, after: savedAfter, kept: kept, data: dataAfterChange,
            copies: survey.before.copies)
    }

    /// If the last comparison lists an item, the earlier findings for that item are dropped.
    private static func merged(
        _ list: (SurveyComparison) -> [SurveyComparison.ItemFinding], of comparisons: [SurveyComparison]
    ) -> [SurveyComparison.ItemFinding] {
        let latest = comparisons.last.map(list) ?? []
        let latestIDs = Set(latest.map(\.item.id))
        let earlier = comparisons.dropLast().flatMap(list)
        return latest + earlier.filter { !latestIDs.contains($0.item.id) }
    }

    var success: String {
        if findings.isEmpty {
            let isAllRead = comparisons.allSatisfy(\.unread.isEmpty)
            return isAllRead
                ? "all old data is still there" : "nothing is lost of the data that could be read"
        }
        let isDeclared = findings.allSatisfy { $0.kind == .declared }
        return isDeclared ? "nothing is lost but what is declared" : "nothing was lost before the reboot"
    }

    var effects: [Verdict.ChangeReport.Effect] {
        // Other probes, such as that of Argo CD, fail during each rolling update.
        let failedProbes = (record.draft.probeFailedSeconds ?? [:]).sorted { $0.key < $1.key }
            .filter { record.change?.clientProbes?.contains($0.key) != false }
        let ofProbes = failedProbes.map { probe, total in
            // A page or a port is judged by its longest outage, which the table shows too.
            let seconds = record.change?.outages?[probe].map { $0.upperBound - $0.lowerBound } ?? total
            return Verdict.ChangeReport.Effect(
                .changed, "probe \(probe)", "failed for about \(seconds.asTime)")
        }
        let joined = Effect.joiningPrograms(harmless.joiningAccounts(others), besides: harmless.kept.data)
        let ofItems = (findings + HarmlessEffects.listing(joined) + harmless.chartVersions).map(grouped)
        return (ofItems + ofProbes).orderedByKind
    }

    private func grouped(_ effect: Effect) -> Verdict.ChangeReport.Effect {
        var listed = Verdict.ChangeReport.Effect(effect)
        listed.grouping = .init(
            group: groups.name(for: effect), noun: groups.noun(for: effect), count: effect.count,
            rewrittenTable: effect.isRewrite ? effect.item.name : nil,
            rows: effect.isRewrite ? effect.item.count : nil)
        return listed
    }

    /// A summary of the tables in each database; nil if the lab has no tables.
    var databases: [Verdict.ChangeReport.Database]? {
        let tolerated = Effect.all(.lost, of: comparisons[0].tolerated)
        let summaries = groups.databases(after: findings + others + tolerated)
        if summaries.isEmpty { return nil }
        return summaries.map {
            .init(name: $0.name, tables: $0.tables, unchanged: $0.unchanged, largestKept: $0.largestKept)
        }
    }

    /// The labels of the servers in which the change has altered a table.
    var serversWithAlteredTables: Set<String> {
        Set((findings + others).map(\.item).filter { $0.kind == .table }.compactMap(\.server))
    }

    /// The effects without any text that could quote a real backup.
    var withheldEffects: [Effect] {
        let origins = record.survey?.origins ?? Origins()
        return Effect.withheld(findings + others, installed: origins.afterTheChange.installed)
    }

    var requiredColumns: [RequiredColumn] {
        let columns = harmless.newlyRequiredColumns
        guard !columns.isEmpty, let last = record.survey?.readings.last?.after,
            let changed = record.survey?.readings.first?.after
        else { return [] }
        let grown = changed.grownTables(until: last).union(record.visit?.grownTables ?? [])
        let hasNewCode = record.change?.images != nil || harmless.mayAlterCode
        // The other cases of a change send no form, or repeat the plain one.
        let isPlainCase = record.draft.case == Verdict.applyCase
        return columns.map { label, table, id in
            let isExempt = hasNewCode && !(isPlainCase && table.hasKnownRules)
            return RequiredColumn(
                subject: label, isHarmless: grown.contains(id) || isExempt, hasNewCode: hasNewCode,
                isTableEmpty: table.count == 0)
        }
    }

    /// What the change has done to the data besides the losses that the comparison of the surveys finds.
    var sideEffects: [PlainFinding] {
        guard let after = record.survey?.readings.first?.after else { return [] }
        let tolerated = comparisons[0].tolerated
        let versions = Effect.all(.changed, of: tolerated.filter { $0.columnOfNewVersion != nil }).map {
            PlainFinding(.effect(.changed), .survey, $0.what, $0.detail)
        }
        let ephemeral = Effect.all(.lost, of: tolerated.filter { $0.columnOfNewVersion == nil }).map {
            PlainFinding(.effect(.changed), .survey, $0.what, "\($0.detail) (in an emptyDir)")
        }
        let newTimes = harmless.columnsWithNewTimes.map {
            PlainFinding(
                .effect(.changed), .survey, $0, "has the time of the change in the rows with new ids")
        }
        let forgotten = harmless.kept.forgottenFolders(from: before, to: after).map { folder, setting in
            PlainFinding(
                .doubt(check: "Check yourself that its service still finds this data"), .notSeen, folder,
                "still has data, but \(setting) no longer names it")
        }
        let replicas = after.volumesWithFewerReplicas(than: before).map { claim, was, now in
            PlainFinding(
                now > 1 ? .effect(.changed) : .harm(remedy: "Keep two replicas, so that it outlives a disk."),
                .backup,
                "kubernetes: replicas of claim \(claim)", "are \(now) instead of \(was)")
        }
        return forgotten + replicas + versions + ephemeral + newTimes
    }

    /// What the change does to empty tables, also with the hooks that production runs at its next sync.
    var untriedTables: [EmptyTables.Untried] {
        var hooks = record.change?.hooksLeftOut?.survey
        hooks?.plainRuns += record.survey?.readings.flatMap(\.quietRuns) ?? []
        let ofHooks = hooks?.harmlessEffects.flatMap { hooks?.emptyTables(of: $0.kept).untried(files: [:]) }
        return (emptyTables?.untried(files: overwritingFiles) ?? []) + (ofHooks ?? [])
    }

    private var emptyTables: EmptyTables? { record.survey?.emptyTables(of: harmless.kept) }

    private var overwritingFiles: [String: String] {
        let unapplied = Set(record.change?.notApplied.map(\.path) ?? [])
        return (record.change?.overwrittenTables ?? [:]).filter { !unapplied.contains($0.value) }
    }

    /// One sentence for each entry that can cover several tables, with all tables that it has excused.
    private var excusedTables: [String] {
        allowed.patterns.compactMap { entry in
            let tables = comparisons.last?.tables(excusedBy: entry) ?? []
            guard !tables.isEmpty, entry.contains(#/[*?\[]|^\S+ database\s/#) else { return nil }
            let names = tables.map { "\($0.name) (\(($0.count ?? 0).counting("row")))" }
            return "The entry `\(entry)` has excused \(names.joined(separator: ", "))."
        }
    }

    var notes: [String] {
        var notes = excusedTables
        if !harmless.endedUnits.isEmpty {
            notes.append("These have ended by themselves, with status 0: \(harmless.endedUnits.inWords).")
        }
        let remade = before.items.filter { record.survey?.origins?.remadeFiles?.contains($0.id) == true }
        if !remade.isEmpty {
            notes.append(
                "These are no data, since a restart of their service makes them again: \(remade.map(\.label).inWords)."
            )
        }
        return notes
    }

    /// The notes that do not depend on the change.
    var notesOnLab: [String] {
        guard let unsaved = backups?.neverSaved, !unsaved.isEmpty else { return [] }
        return ["No job was seen to save these, with or without the change: \(unsaved.inWords)."]
    }

    /// The entries of `--may-differ` that would allow what is lost, or was not seen.
    var entriesForLosses: [String] { findings.filter { $0.kind != .declared }.entries(in: before) }

    /// Returns the labels of the touched data that each drill restores, by the drill's name.
    func restoringDrills(among drills: [String: Targets]) -> [String: [String]] {
        let touchedLabels = labelsOfData(touchedBy: others)
        var labelsByDrill: [String: [String]] = [:]
        for part in harmless.kept.data.parts where touchedLabels.contains(part.label) {
            for drill in Self.bestDrills(restoring: part, among: drills) {
                labelsByDrill[drill, default: []].append(part.label)
            }
        }
        return labelsByDrill
    }

    /// Returns the drills that destroy data, of which a release has touched none; nil if there are none.
    ///
    /// A new image touches the data that it backs up, and its tag makes no difference. A drill is left out if the
    /// survey does not show which data it destroys, or if it destroys a whole machine. A hook that the release has
    /// left out runs at the next sync, and may then migrate any data.
    func drillsOfUntouchedData(among drills: [String: Targets]) -> [String]? {
        guard record.change?.hooksLeftOut == nil else { return nil }
        let users = record.change?.usersOfImages ?? []
        let touchedLabels = labelsOfData(touchedBy: harmless.withoutNewTags(of: users), usersOfImages: users)
        let untouched = drills.filter { _, targets in
            let labels = harmless.kept.data.parts.filter(targets.touches).map(\.label)
            return targets.machines.isEmpty && !labels.isEmpty && touchedLabels.isDisjoint(with: labels)
        }
        return untouched.isEmpty ? nil : untouched.keys.sorted()
    }

    private func labelsOfData(touchedBy others: [Effect], usersOfImages: [String] = []) -> Set<String> {
        let altered = harmless.kept.data.parts(touchedBy: findings + others, in: before).map(\.label)
        let withAlteredBackup =
            backups?.labelsOfDataWithChangedBackup(given: others, usersOfImages: usersOfImages) ?? []
        let migrated =
            emptyTables?.migratedDatabases(after: findings + self.others, files: overwritingFiles) ?? []
        return Set(altered).union(withAlteredBackup).union(migrated)
    }
}

extension ChangeSummary {
    /// Returns the quickest drills that restore one database, volume or folder.
    ///
    /// A drill that destroys a whole machine takes far longer than a drill that destroys only data.
    private static func bestDrills(restoring part: LabData.Part, among drills: [String: Targets]) -> [String]
    {
        let restoring = drills.filter { _, targets in targets.touches(part) }
        let dataOnly = restoring.filter { _, targets in targets.machines.isEmpty }
        return dataOnly.isEmpty ? Array(restoring.keys.sorted().prefix(1)) : dataOnly.keys.sorted()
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
