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
    /// Most cases need one attempt. If the variant "started over" fails, ``BreakSearch`` asks for more attempts,
    /// to find the step that causes the failure.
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
                    if let ended = try await attempt(plan, in: run, search: &search, body) { return ended }
                    plan.onlyBreak = search.step
                }
            } catch {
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
            guard let decisive = try search.conclusion(after: attempt) else { return nil }
            return try await conclude(decisive.finish(), in: sandbox, of: run)
        }
    }

    package func inFreshLab(
        for plan: DrillPlan, in run: CurrentRun, _ work: (Sandbox, VerdictDraft) async throws -> Ending
    ) async throws -> Ending {
        try await inFreshLab(plan.label, in: run, work)
    }

    /// Restores a lab for work that needs neither a quiet run nor a second attempt.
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
            // This has no effect if the case has already reported its result.
            defer { report(.unproven) }
            return try await work()
        }
    }

    /// Reports the result of a case, and keeps its lab running if the case did not pass and KEEP=1 is set.
    private func conclude(_ ended: Ending, in sandbox: Sandbox, of run: CurrentRun) async throws -> Ending {
        report(ended.verdict.result)
        // A lab that has used real backups from production is always deleted.
        if holdsFailedLabs(of: run), ended.verdict.result != .passed, ended.verdict.backups == nil {
            await Hold.keep(try environment.profile.system(in: sandbox), because: ended.verdict.reason)
        }
        return ended
    }

    func holdsFailedLabs(of run: CurrentRun) -> Bool {
        environment.settings.holdsFailedLabs && run.shelf == .verdicts
    }

    private func report(_ result: Verdict.Result) {
        // After Ctrl-C, all waiting cases end at once. Their results are not worth printing.
        if !OpenSandboxes.areClosing, !Task.isCancelled { Reporter.shared.endCase(as: result) }
    }
}
