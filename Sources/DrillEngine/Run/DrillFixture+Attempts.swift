import DrillManifest
package import Evidence
package import Machines
import Runbooks

/// Gives each attempt at a case a fresh sandbox, and reports the verdict.
extension DrillFixture {
    package typealias Ending = (verdict: Verdict, evidence: EvidenceCase)

    /// Drills a case; if it fails after many breaks, further attempts search for the single break that causes this.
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
                    let ended: Ending? = try await run.withLab(for: plan, of: self) { sandbox, draft in
                        var draft = draft
                        draft.keepsLab = holdsFailedLabs(of: run)
                        let attempt = try await Attempt(
                            plan, on: environment.profile.system(in: sandbox), draft: draft,
                            after: search.first, body)
                        guard let last = try search.conclusion(after: attempt) else { return nil }
                        return try await conclude(last.finish(), in: sandbox, of: run)
                    }
                    if let ended { return ended }
                    plan.onlyBreak = search.step
                }
            } catch {
                _ = try await search.giveUp()?.finish()
                throw error
            }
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

    private func showing(_ label: CaseLabel, _ work: () async throws -> Ending) async throws -> Ending {
        try await Reporter.shared.showingCase(label.title) {
            // This has no effect if the case has already reported its result.
            defer { report(.unproven) }
            return try await work()
        }
    }

    /// Reports a result, and holds a failed lab if KEEP asks for it.
    private func conclude(_ ended: Ending, in sandbox: Sandbox, of run: CurrentRun) async throws -> Ending {
        report(ended.verdict.result)
        // A lab that has seen real backups is always deleted.
        if holdsFailedLabs(of: run), ended.verdict.result != .passed, ended.verdict.backups == nil {
            await Hold.keep(try environment.profile.system(in: sandbox), because: ended.verdict.reason)
        }
        return ended
    }

    func holdsFailedLabs(of run: CurrentRun) -> Bool {
        environment.settings.holdsFailedLabs && run.shelf == .verdicts
    }

    private func report(_ result: Verdict.Result) {
        // After Ctrl-C, every case that waited ends at once.
        if !OpenSandboxes.areClosing, !Task.isCancelled { Reporter.shared.endCase(as: result) }
    }
}
