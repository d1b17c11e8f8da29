import DrillManifest
package import Evidence
package import Machines
import Runbooks

/// Gives each attempt at a case a fresh sandbox, and reports the verdict.
extension DrillFixture {
    /// The verdict of a finished case, and the folder of its evidence.
    package typealias Ending = (verdict: Verdict, evidence: EvidenceCase)

    /// Runs a case until it has a verdict.
    ///
    /// Most cases need one attempt. In the bad-night variant "started over", the operator begins again after every step.
    /// If that fails, ``BreakSearch`` asks for more attempts, to find the one step that causes the failure.
    func drill(_ plan: DrillPlan, in run: CurrentRun, _ body: @Sendable (CaseRun) async throws -> Void)
        async throws
        -> Ending
    {
        try await showing(plan.label) {
            try await awaitPlainQuietRuns(of: plan)
            var plan = plan
            var search = BreakSearch()
            do {
                while true {
                    if let ending = try await attempt(plan, in: run, search: &search, body) { return ending }
                    // In the next attempt, the operator starts over only after this step.
                    plan.onlyBreak = search.step
                }
            } catch {
                // If an error interrupts the search, the failed first attempt still gets its verdict.
                _ = try await search.giveUp()?.finish()
                throw error
            }
        }
    }

    /// Makes one attempt at a case in a fresh sandbox; returns nil if the search needs another attempt.
    private func attempt(
        _ plan: DrillPlan, in run: CurrentRun, search: inout BreakSearch,
        _ body: @Sendable (CaseRun) async throws -> Void
    ) async throws -> Ending? {
        try await run.withLab(for: plan, of: self) { sandbox, draft -> Ending? in
            var draft = draft
            draft.keepsLab = holdsFailedLabs(of: run)
            let system = try environment.profile.system(in: sandbox)
            let attempt = try await Attempt(plan, on: system, draft: draft, after: search.first, body)
            guard let decisiveAttempt = try search.conclusion(after: attempt) else { return nil }
            return try await conclude(decisiveAttempt.finish(), in: sandbox, of: run)
        }
    }

    package func inFreshLab(
        for plan: DrillPlan, in run: CurrentRun, _ work: (Sandbox, VerdictDraft) async throws -> Ending
    ) async throws -> Ending {
        try await inFreshLab(plan.label, in: run, work)
    }

    /// Runs `work` once in a newly restored lab, and reports its verdict.
    ///
    /// Unlike ``drill(_:in:_:)``, this does not wait for quiet runs first, and never makes a second attempt.
    func inFreshLab(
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

    /// Shows a case in the progress display while `work` runs.
    private func showing(_ label: CaseLabel, _ work: () async throws -> Ending) async throws -> Ending {
        try await Reporter.shared.showingCase(label.title) {
            // If `work` throws before it has reported a result, the case is shown as unproven. Otherwise this does nothing.
            defer { report(.unproven) }
            return try await work()
        }
    }

    /// Reports the result of a case, and keeps its lab running if the case did not pass and KEEP=1 is set.
    private func conclude(_ ending: Ending, in sandbox: Sandbox, of run: CurrentRun) async throws -> Ending {
        report(ending.verdict.result)
        // A lab that has used real backups from production is always deleted.
        if holdsFailedLabs(of: run), ending.verdict.result != .passed, ending.verdict.backups == nil {
            await Hold.keep(try environment.profile.system(in: sandbox), because: ending.verdict.reason)
        }
        return ending
    }

    func holdsFailedLabs(of run: CurrentRun) -> Bool {
        environment.settings.holdsFailedLabs && run.shelf == .verdicts
    }

    private func report(_ result: Verdict.Result) {
        // After Ctrl-C, all waiting cases end at once without having run. Their results would only fill the screen.
        if !OpenSandboxes.areClosing, !Task.isCancelled { Reporter.shared.endCase(as: result) }
    }
}
