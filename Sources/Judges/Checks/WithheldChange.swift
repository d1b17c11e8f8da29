import Basics
import Evidence
import Surveys

/// Reduces the verdict on a change to the facts that may be shown about production's data: tables, columns, counts.
///
/// It starts from the draft verdict, so that a message that is later added to a check cannot leak data.
struct WithheldChange {
    let record: CaseRecord
    let effects: [Effect]

    func objections(among all: [Objection], filling verdict: inout Verdict) -> [Objection] {
        let draft = record.draft
        let remarks = { (one: Verdict) in (one.notes ?? []).count + (one.warnings ?? []).count }
        let hidden = remarks(verdict) - remarks(draft)
        verdict.notes = draft.notes
        verdict.warnings = draft.warnings
        verdict.advice = draft.advice
        if hidden > 0 {
            verdict.note("Notes and warnings are withheld, since they may quote the backup: \(hidden).")
        }
        verdict.checks = verdict.checks?.map { check in
            let isSafe = draft.checks?.contains(check) == true || check.name == "outage"
            return isSafe ? check : .init(name: check.name, holds: check.holds, seen: CaseRecord.withheld)
        }
        verdict.survey = verdict.survey.map { survey in
            Verdict.Survey(
                compared: survey.compared, differences: [], declared: [], changesByItself: [],
                onlyCounted: [],
                notRead: [], seconds: survey.seconds)
        }
        verdict.change?.effects = effects.map(Verdict.ChangeReport.Effect.init).orderedByKind
        verdict.change?.restoringDrills = [:]
        verdict.change?.databases = nil
        let failed = (verdict.checks ?? []).filter { !$0.holds }.map { "\($0.name): \($0.seen)" }
        return all.map { withheld($0, failedChecks: failed) }
    }

    private func withheld(_ objection: Objection, failedChecks: [String]) -> Objection {
        func facts(_ kind: Effect.Kind, after words: String) -> Explanation? {
            let own = effects.filter { $0.kind == kind }.prefix(3).map { "\($0.what): \($0.detail)" }
            return own.isEmpty ? nil : Explanation([words] + own)
        }
        var plain = objection
        plain.withoutOutput =
            switch objection.cause {
            case .survey: facts(.lost, after: "data is lost")
            case .notSeen: facts(.notSeen, after: "it is not known whether data is lost")
            case .check: failedChecks.isEmpty ? nil : Explanation(Array(failedChecks.prefix(1)))
            case .backup: objection.withoutOutput
            case .restart: "the change does not survive a boot"
            case .notApplied, .memoryLimit, .outage: objection.explanation
            default: nil
            }
        // The phase that restores the backup has withheld its own ending.
        if let ending = record.ending, ending.cause == .section { return ending }
        plain = plain.withheld
        plain.explanation.next =
            objection.result == .failed
            ? "Correct the change. To see all output, run `git config \(CaseRecord.outputSetting) true`."
            : plain.explanation.next
        return plain
    }
}
