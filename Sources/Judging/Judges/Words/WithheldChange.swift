import Basics
import Evidence
import Surveys

/// Keeps production's data out of the verdict when a change is tried on a real backup.
///
/// Only table names, column names and counts may be shown. All notes and warnings from the checks are dropped,
/// so that a newly written message cannot leak data.
struct WithheldChange {
    let record: CaseRecord
    let effects: [Effect]

    /// Removes any text that could quote a real backup from the verdict.
    func withhold(in verdict: inout Verdict) {
        withholdNotesAndWarnings(in: &verdict)
        verdict.checks = verdict.checks?.map(withheld(check:))
        verdict.survey = verdict.survey.map(onlyCounts(of:))
        verdict.change?.effects = effects.map(Verdict.ChangeReport.Effect.init).orderedByKind
        verdict.change?.restoringDrills = [:]
        verdict.change?.databases = nil
    }

    private func withholdNotesAndWarnings(in verdict: inout Verdict) {
        func countRemarks(in verdict: Verdict) -> Int {
            (verdict.notes ?? []).count + (verdict.warnings ?? []).count
        }
        let draft = record.draft
        let hiddenCount = countRemarks(in: verdict) - countRemarks(in: draft)
        verdict.notes = draft.notes
        verdict.warnings = draft.warnings
        verdict.advice = draft.advice
        if hiddenCount > 0 {
            verdict.note("Notes and warnings are withheld, since they may quote the backup: \(hiddenCount).")
        }
    }

    /// The checks in the draft are safe to show, and so is `outage`, which names only a store and times.
    private func withheld(check: Verdict.Check) -> Verdict.Check {
        let isSafe = record.draft.checks?.contains(check) == true || check.name == StoreOutageCheck.listedName
        return isSafe ? check : Verdict.Check(name: check.name, holds: check.holds, seen: CaseRecord.withheld)
    }

    private func onlyCounts(of survey: Verdict.Survey) -> Verdict.Survey {
        Verdict.Survey(
            compared: survey.compared, differences: [], declared: [], changesByItself: [], onlyCounted: [],
            notRead: [], seconds: survey.seconds)
    }

    /// The checks of `verdict` must already be safe to show.
    func withheld(_ objection: Objection, in verdict: Verdict) -> Objection {
        let failedCheck = verdict.checks?.first { !$0.holds }
        // If the section that restores the backup has failed, only that failure is shown. Its text is already safe.
        if let ending = record.ending, ending.cause == .section { return ending }
        var withSafeVersion = objection
        withSafeVersion.withoutOutput = safeExplanation(of: objection, failedCheck: failedCheck)
        var safe = withSafeVersion.withheld
        if objection.result == .failed {
            safe.explanation.next =
                "Correct the change. To see all output, run `git config \(CaseRecord.outputSetting) true`."
        }
        return safe
    }

    /// Returns nil if no version of the explanation is safe to show.
    private func safeExplanation(of objection: Objection, failedCheck: Verdict.Check?) -> Explanation? {
        switch objection.cause {
        case .survey: explanation("data is lost", listing: .lost)
        case .notSeen: explanation("it is not known whether data is lost", listing: .notSeen)
        case .check: failedCheck.map { Explanation(["\($0.name): \($0.seen)"]) }
        case .backup: objection.withoutOutput
        case .restart: "the change does not survive a boot"
        case .notApplied, .memoryLimit, .outage: objection.explanation
        default: nil
        }
    }

    private func explanation(_ headline: String, listing kind: Effect.Kind) -> Explanation? {
        let listed = effects.filter { $0.kind == kind }.prefix(3)
        guard !listed.isEmpty else { return nil }
        return Explanation([headline] + listed.map { "\($0.what): \($0.detail)" })
    }
}
