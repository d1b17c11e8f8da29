import DrillLab
import DrillManifest
package import Evidence
package import Machines
import Runbooks

extension DrillFixture {
    /// The verdict of a finished case, and the folder of its evidence.
    package typealias Ending = (verdict: Verdict, evidence: EvidenceCase)

    /// Runs a case in a fresh sandbox, and returns its verdict.
    ///
    /// Only the variant "started over" can need more attempts; see ``BreakSearch``.
    package func drill(
        _ plan: DrillPlan, in run: CurrentRun, _ phases: @Sendable (CaseRun) async throws -> Void
    )
        async throws -> Ending
    {
        try await showing(plan.label) {
            try await quietRuns(of: plan).besidePlainRuns(say: { plan.say("\(plan.title): \($0)") }) {
                try await attempt(plan, in: run, phases)
            }
        }
    }

    private func attempt(
        _ plan: DrillPlan, in run: CurrentRun, _ phases: @Sendable (CaseRun) async throws -> Void
    ) async throws -> Ending {
        var plan = plan
        var search = BreakSearch()
        do {
            while true {
                let ending = try await run.withLab(labelled: plan.label, of: self) {
                    sandbox, draft -> Ending? in
                    var draft = draft
                    draft.keepsLab = holdsFailedLabs(of: run)
                    let system = try environment.profile.system(in: sandbox)
                    let attempt = try await Attempt(
                        plan, on: system, draft: draft, after: search.first, phases)
                    guard let last = try search.conclusion(after: attempt) else { return nil }
                    return try await conclude(last.finish(), in: sandbox, of: run)
                }
                if let ending { return ending }
                plan.onlyBreak = search.step
            }
        } catch {
            // If a further attempt has thrown, the verdict of the first one must still be saved.
            _ = try await search.giveUp()?.finish()
            throw error
        }
    }

    /// Runs `work` once in a newly restored lab, and reports its verdict.
    ///
    /// Unlike ``drill(_:in:_:)``, this begins no quiet run, and never makes a second attempt.
    package func inFreshLab(
        _ label: CaseLabel, in run: CurrentRun, _ work: (Sandbox, VerdictDraft) async throws -> Ending
    )
        async throws -> Ending
    {
        try await showing(label) {
            try await run.withLab(labelled: label, of: self) { sandbox, draft in
                try await conclude(work(sandbox, draft), in: sandbox, of: run)
            }
        }
    }

    private func showing(_ label: CaseLabel, _ work: () async throws -> Ending) async throws -> Ending {
        try await Reporter.shared.showingCase(label.title) {
            // If `work` throws, the case is shown as unproven. If `work` has reported a result, this call does nothing.
            defer { report(.unproven) }
            return try await work()
        }
    }

    /// Reports the result of a case, and keeps its lab running if the case did not pass and KEEP=1 is set.
    private func conclude(_ ending: Ending, in sandbox: Sandbox, of run: CurrentRun) async throws -> Ending {
        report(ending.verdict.result)
        let wantsLabKept = holdsFailedLabs(of: run) && ending.verdict.result != .passed
        // A lab that has used real backups from production is always deleted.
        let hasUsedRealBackups = ending.verdict.backups != nil
        if wantsLabKept, !hasUsedRealBackups {
            await Hold.keep(try environment.profile.system(in: sandbox), because: ending.verdict.reason)
        }
        return ending
    }

    /// Whether the lab of a case that did not pass keeps running, as `KEEP=1` asks.
    package func holdsFailedLabs(of run: CurrentRun) -> Bool {
        environment.settings.holdsFailedLabs && run.shelf == .verdicts
    }

    private func report(_ result: Verdict.Result) {
        // After Ctrl-C, all waiting cases end at once without having run. Their results would only fill the screen.
        if !OpenSandboxes.areClosing, !Task.isCancelled { Reporter.shared.endCase(as: result) }
    }
}
