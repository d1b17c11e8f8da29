import Basics
import Evidence
import Surveys

/// What a verdict says of an applied change besides its result.
struct ChangeSummary {
    private let record: CaseRecord
    private let before: LabSurvey
    private let comparisons: [SurveyComparison]
    private let harmless: HarmlessEffects
    private let groups: EffectGroups
    /// What the last comparison has found, and one effect for each other item that has changed.
    private let findings: [Effect], others: [Effect]
    private let allowed: Declarations
    /// Nil unless the jobs have run on both sides.
    private(set) var backups: BackupCheck?

    /// Nil if the lab was not surveyed after the change.
    init?(of record: CaseRecord, comparisons: [SurveyComparison]) {
        guard let survey = record.survey, let harmless = survey.harmlessEffects, let last = comparisons.last
        else { return nil }
        self.record = record
        self.comparisons = comparisons
        self.harmless = harmless
        groups = EffectGroups(of: harmless)
        before = survey.before
        allowed = Declarations(patterns: record.rules?.mayDiffer ?? [])
        func everywhere(_ list: (SurveyComparison) -> [SurveyComparison.ItemFinding]) -> [SurveyComparison
            .ItemFinding]
        {
            let ids = Set(list(last).map(\.item.id))
            return list(last) + comparisons.dropLast().flatMap(list).filter { !ids.contains($0.item.id) }
        }
        findings =
            Effect.all(.lost, of: last.differences) + Effect.all(.notSeen, of: everywhere(\.unseen))
            + Effect.all(.declared, of: everywhere(\.declared))
        others = harmless.each
        if let saved = record.change?.savedBefore, let now = record.change?.savedAfter,
            var origins = survey.origins?.afterTheChange
        {
            origins.backups.merge(now.copies) { $0.union($1) }
            let data = DataItems(in: survey.readings[0].after, origins: origins)
            backups = BackupCheck(
                before: saved, after: now, kept: harmless.kept, data: data, copies: before.copies)
        }
    }

    /// The backups that have ended, and that no entry declares.
    var gaps: [BackupCheck.Gap] { backups?.gaps.filter { allowed.matching($0.entry).isEmpty } ?? [] }

    /// What was seen if no data is lost.
    var success: String {
        if findings.isEmpty { return "all old data is still there" }
        let isDeclared = findings.allSatisfy { $0.kind == .declared }
        return isDeclared ? "nothing is lost but what is declared" : "nothing was lost before the reboot"
    }

    var effects: [Verdict.ChangeReport.Effect] {
        let ofBackups = (backups?.gaps ?? []).map {
            Verdict.ChangeReport.Effect(
                allowed.matching($0.entry).isEmpty ? .lost : .declared, $0.what, $0.words)
        }
        let ofProbes = (record.draft.probeFailedSeconds ?? [:]).sorted { $0.key < $1.key }.map {
            Verdict.ChangeReport.Effect(.changed, "probe \($0)", "failed for about \($1.asTime)")
        }
        let listed = HarmlessEffects.listing(Effect.joiningPrograms(others, besides: harmless.kept.data))
        let all = (findings + listed).map(grouped) + ofBackups + ofProbes
        return Verdict.ChangeReport.Effect.Kind.allCases.flatMap { kind in all.filter { $0.kind == kind } }
    }

    private func grouped(_ effect: Effect) -> Verdict.ChangeReport.Effect {
        var listed = Verdict.ChangeReport.Effect(effect)
        listed.grouping = .init(
            group: groups.name(for: effect), noun: groups.noun(for: effect), count: effect.count,
            rewrittenTable: effect.isRewrite ? effect.item.name : nil)
        return listed
    }

    /// Nil if the lab has no tables.
    var databases: [Verdict.ChangeReport.Database]? {
        let tolerated = Effect.all(.lost, of: comparisons[0].tolerated)
        let found = groups.databases(after: findings + others + tolerated)
        return found.isEmpty
            ? nil : found.map { .init(name: $0.name, tables: $0.tables, unchanged: $0.unchanged) }
    }

    /// Its effects as the evidence may have them after a real backup was restored.
    var withheldEffects: [Effect] {
        let origins = record.survey?.origins ?? Origins()
        return Effect.withheld(findings + others, installed: origins.afterTheChange.installed)
    }

    var warnings: [String] {
        let tolerated = Effect.all(.lost, of: comparisons[0].tolerated).map {
            "This is taken for a migration's own version or for the data of an `emptyDir`: \($0.what): \($0.detail)."
        }
        let required = harmless.newlyRequiredColumns.map {
            "`\($0)` is now required and has no default. Each insert that leaves it out will fail."
        }
        return tolerated + required + emptyTables.filter(\.isMigrated).map(\.sentence)
            + (backups?.warnings ?? []) + forgottenFolders
    }

    /// A variant would only repeat them, and after a restore they are empty in production too.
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

    /// What to do about the objection that decides; nil if its reason says enough.
    func advice(on cause: Verdict.Cause?) -> String? {
        let entries = (findings.filter { $0.kind != .declared }.entries + gaps.map(\.entry)).distinct
        guard !entries.isEmpty, [.survey, .notSeen, .backup].contains(cause) else { return nil }
        let options = entries.asMayDifferOptions
        return cause == .notSeen
            ? "Check this data yourself, and then add \(options)"
            : "Correct the change. Only if production can do without all of this, add \(options)"
    }

    /// The drills that restore the data which the change has touched, each with the labels of that data.
    func restoringDrills(among drills: [String: Targets]) -> [String: [String]] {
        let data = harmless.kept.data
        let labels = Set(data.parts(touchedBy: findings + others, in: before).map(\.label))
            .union(backups?.partsWithOtherJobs(besides: others) ?? [])
            .union(emptyTables.filter(\.isMigrated).map(\.database))
        var found: [String: [String]] = [:]
        for part in data.parts where labels.contains(part.label) {
            let all = drills.filter { $1.touches(part) }
            // A drill of a whole machine takes far longer.
            let own = all.filter { $1.machines.isEmpty }.keys.sorted()
            for drill in own.isEmpty ? Array(all.keys.sorted().prefix(1)) : own {
                found[drill, default: []].append(part.label)
            }
        }
        return found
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
