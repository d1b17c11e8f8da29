import Basics
import Evidence
import Surveys

/// Judges an applied change as a recovery is judged: by its data, its backups and a reboot.
struct ChangeCheck {
    /// The phases that only warn under an older schema.
    private static let newerCauses: Set<Verdict.Cause> = [.survey, .backup, .login, .restart]

    private let record: CaseRecord
    private let change: ChangeRecord
    private let surveys: [SurveyCheck]
    private let summary: ChangeSummary?

    /// Nil unless the record is of an applied change.
    init?(_ record: CaseRecord) {
        guard let change = record.change else { return nil }
        self.record = record
        self.change = change
        surveys = SurveyCheck.all(in: record)
        summary = ChangeSummary(of: record, comparisons: surveys.map(\.all))
    }

    func objections(filling verdict: inout Verdict) -> [Objection] {
        var all = allObjections(filling: &verdict)
        let restoring = (verdict.change?.restoringDrills ?? [:]).keys.sorted().compactMap {
            change.sections?[$0]
        }
        if record.mayQuoteBackup {
            all = WithheldChange(record: record, effects: summary?.withheldEffects ?? []).objections(
                among: all, filling: &verdict)
        }
        guard verdict.badNight?.variant == Verdict.ChangeVariant.takenBack.rawValue, record.injected != nil
        else { return all }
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

    private func allObjections(filling verdict: inout Verdict) -> [Objection] {
        var older = record
        let late = record.ending.flatMap { Self.newerCauses.contains($0.cause) ? $0 : nil }
        if late != nil { older.ending = nil }
        older.doubts.removeAll { Self.newerCauses.contains($0.cause) }
        let listed = ListCheck.objections(to: older, filling: &verdict)
        fill(&verdict)

        var data = surveys.first?.objections ?? []
        var boot = late?.cause == .restart ? blaming(late, filling: &verdict) : []
        for objection in surveys.dropFirst().flatMap(\.objections) {
            if objection.result == .failed, record.rebooted != nil {
                boot.append(objection.afterBoot(in: record))
            } else {
                data.append(
                    objection.led(by: objection.result == .failed ? "after the scheduled jobs, " : ""))
            }
        }
        if verdict.checks?.allSatisfy(\.holds) == true {
            boot += LedgerCheck.all(in: record).dropFirst().compactMap(\.objection)
        }
        let checks: [(name: String, objections: [Objection], success: String?)] = [
            ("data", data, summary?.success),
            ("backups", backups, summary?.backups?.success),
            ("login", login, change.refusedAfter.map { _ in "a new SSH login with sudo works as before" }),
            ("reboot", boot, record.rebooted.map { "the lab is healthy after a reboot of \($0.inWords)" }),
        ]
        for check in checks where change.isEnforced {
            guard let seen = check.objections.gravest?.reason ?? check.success else { continue }
            verdict.add(.init(name: check.name, holds: check.objections.isEmpty, seen: seen))
        }
        let others =
            checks.dropFirst().flatMap(\.objections)
            + [late].compactMap(\.self).filter { $0.cause != .restart }
            + record.doubts.filter { Self.newerCauses.contains($0.cause) } + nothingApplied
        guard change.isEnforced else {
            for one in data + others {
                verdict.warn(
                    "With `schema: 4`, the change would \(one.result == .failed ? "fail" : "be unproven"): \(one.reason)."
                )
            }
            return listed
        }
        // A loss is often why the lab is not healthy. But a server that does not start only seems to have lost its data.
        let isCertain =
            surveys.first?.all.differences.contains { $0.isCertain && $0.item.server == nil } == true
        let all = (isCertain || record.holds ? data + listed : listed + data) + others
        if let advice = summary?.advice(on: all.gravest?.cause) { verdict.advise(advice) }
        return all
    }

    private func fill(_ verdict: inout Verdict) {
        var part = Verdict.Change()
        part.mayDiffer = record.rules?.mayDiffer ?? []
        part.notApplied = change.notApplied
        part.effects = summary?.effects ?? []
        part.restoringDrills = summary?.restoringDrills(among: change.drills) ?? [:]
        verdict.change = part
        verdict.survey = surveys.last?.summary
        for note in surveys.flatMap(\.limits) + (summary?.notes ?? []) { verdict.noteOnce(note) }
        for warning in summary?.warnings ?? [] { verdict.warn(warning) }
        for (machine, error) in change.refusedBefore.sorted(by: <) {
            verdict.warn("A new SSH login with sudo on \(machine) already fails without the change: \(error)")
        }
        let unstarted =
            record.survey?.plainRuns.flatMap { $0.churn.boot.neverStarted.sorted() + $0.churn.boot.late }
            ?? []
        if record.rebooted != nil, !unstarted.isEmpty {
            verdict.note("These are missing after a boot even without the change: \(unstarted.inWords).")
        }
        guard nothingApplied.isEmpty else { return }
        for group in unappliedFiles {
            let sentence = "This did not take effect in the lab: \(group.words)."
            if group.isForProduction { verdict.warn(sentence) } else { verdict.note(sentence) }
        }
    }

    /// The files that could not take effect, by their reasons.
    private var unappliedFiles: [(words: String, isForProduction: Bool)] {
        change.notApplied.map(\.reason).distinct.map { reason in
            let paths = change.notApplied.filter { $0.reason == reason }.map(\.path)
            return ("\(paths.inWords) (\(reason ?? "only people or drills read it"))", reason != nil)
        }
    }

    private var nothingApplied: [Objection] {
        guard change.fileCount > 0, change.notApplied.count == change.fileCount else { return [] }
        let facts = ["no changed file can take effect in the lab"] + unappliedFiles.map(\.words)
        let next = "If production gets such a file, say how under `provision` or `changes` in the manifest."
        return [.unproven(.notApplied, Explanation(facts, next: next))]
    }

    private var backups: [Objection] {
        guard let gaps = summary?.gaps, !gaps.isEmpty else { return [] }
        return [
            .failed(
                .backup,
                Explanation(["a backup no longer works"] + gaps.map { "\($0.what): \($0.words)" }))
        ]
    }

    private var login: [Objection] {
        (change.refusedAfter ?? [:]).filter { change.refusedBefore[$0.key] == nil }.sorted(by: <).map {
            .failed(.login, "a new SSH login with sudo no longer works on \($0): \($1)")
        }
    }

    /// A reboot that has failed, unless that of the base's lab fails in the same way.
    private func blaming(_ failure: Objection?, filling verdict: inout Verdict) -> [Objection] {
        guard var failure else { return [] }
        guard let base = record.survey?.plainRuns.first(where: { $0.plan.restarts && $0.doubt != nil }),
            base.churn.boot.late.isEmpty
        else { return [failure] }
        if let old = base.failedAtBoot, let new = change.failedAtBoot {
            guard new.isSubset(of: old) else { return [failure] }
            verdict.warn(
                "The lab does not survive a boot even without the change, so that was not checked. "
                    + "These fail then: \(old.sorted().inWords).")
            return []
        }
        failure.result = .unproven
        failure.explanation = "the lab does not survive a boot even without the change: \(base.doubt ?? "")"
        return [failure]
    }
}
