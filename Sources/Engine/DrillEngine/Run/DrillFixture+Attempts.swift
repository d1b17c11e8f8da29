import DrillManifest
package import Evidence
package import Machines
import Runbooks

/// Gives each attempt at a case a fresh sandbox, and reports the verdict.
extension DrillFixture {
    /// The verdict of a finished case, and the folder of its evidence.
    package typealias Ending = (verdict: Verdict, evidence: EvidenceCase)

    /// Runs a case in a fresh sandbox, shows it in the progress display, and returns its verdict.
    ///
    /// - Parameter body: Runs the phases of the case, such as injecting the fault and following the section.
    func drill(_ plan: DrillPlan, in run: CurrentRun, _ body: @Sendable (CaseRun) async throws -> Void)
        async throws
        -> Ending
    {
        try await showing(plan.label) {
            // Finish the quiet runs first, so that their sandbox and this case's sandbox do not run at the same time.
            try await awaitPlainQuietRuns(of: plan)
            return try await attemptUntilVerdict(plan, in: run, body)
        }
    }

    /// Runs a case, several times if necessary, until it has a verdict.
    ///
    /// Only the bad-night variant "started over" can need several attempts. In the first attempt, the operator restarts
    /// the section after every step. If that fails, the next attempts search for the step that caused the failure.
    private func attemptUntilVerdict(
        _ plan: DrillPlan, in run: CurrentRun, _ body: @Sendable (CaseRun) async throws -> Void
    ) async throws -> Ending {
        var plan = plan
        var search = BreakSearch()
        do {
            while true {
                if let ending = try await attempt(plan, in: run, search: &search, body) { return ending }
                // The variant "started over" has failed, and the drill must find out which step is to blame. So the
                // next attempt interrupts the operator after only one step.
                plan.onlyBreak = search.step
            }
        } catch {
            // The error may come from an extra attempt, made only to find the step that caused the case to fail. The
            // verdict of that original failure must still be saved.
            let failedFirstAttempt = try search.giveUp()
            _ = try await failedFirstAttempt?.finish()
            throw error
        }
    }

    /// Runs a case in a fresh sandbox, and returns its verdict; nil if the case must run again.
    ///
    /// Only the bad-night variant "started over" runs again. It interrupts the operator after every step, so a failure
    /// does not show which step is to blame. Further attempts test one step each.
    ///
    /// - Parameters:
    ///   - search: The state of the search for the step that is to blame.
    ///   - body: Runs the phases of the case.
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

    /// Runs `work` once in a newly restored lab for the case in `plan`, and reports its verdict.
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

    /// Whether the lab of a case that did not pass keeps running, so that the user can look into it.
    ///
    /// `KEEP=1` asks for this. It applies only to normal drills, and not to other runs such as controls.
    func holdsFailedLabs(of run: CurrentRun) -> Bool {
        environment.settings.holdsFailedLabs && run.shelf == .verdicts
    }

    /// Shows the result of the current case in the progress display, unless the run was interrupted.
    private func report(_ result: Verdict.Result) {
        // After Ctrl-C, all waiting cases end at once without having run. Their results would only fill the screen.
        if !OpenSandboxes.areClosing, !Task.isCancelled { Reporter.shared.endCase(as: result) }
    }
}
