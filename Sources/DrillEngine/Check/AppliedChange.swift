import Boundary
package import Evidence
package import Machines

/// A change of a project, which can be applied to the running lab of its base.
package protocol AppliedChange: Sendable {
    /// The commit that it is compared with.
    var base: String { get }
    /// What applying it does, in a few words.
    var summary: String { get }
    /// How long a store may go without acknowledging a write while it is applied.
    var allowedOutage: Duration { get }

    /// The files in which it adds or lowers a memory limit.
    var filesWithLowerMemoryLimits: [String] { get }

    /// Checks what production would check before it applies anything.
    func review(in run: CheckRun) async throws
    /// Applies it the way production would.
    func apply(in sandbox: Sandbox, progress: BringUp) async throws
    /// Waits until the lab is healthy as the changed project defines that, and returns what was seen.
    func becomesHealthy(in sandbox: Sandbox) async throws -> [String: String]
}

extension DrillEnvironment {
    /// Applies this project's change to the lab of its base while clients write, and writes the verdict.
    ///
    /// The evidence is this project's, and is bound to its files.
    ///
    /// - Throws: An error if the base's lab could not be built or restored.
    package func apply(
        _ change: some AppliedChange, to base: DrillEnvironment, in run: CurrentRun = .on(.verdicts)
    ) async throws -> (verdict: Verdict, evidence: EvidenceCase) {
        let commit = await Commit(of: checkout)
        var fixture = try await base.prepare()
        (fixture.subject, fixture.preparedAt) = (self, commit)
        let label = CaseLabel(
            .apply, drill: Verdict.applySuite, name: "the change", base: change.base, say: say)
        return try await fixture.inFreshLab(label, in: run) { sandbox, draft in
            try await CheckRun.run(label, on: base.profile.system(in: sandbox), draft: draft) { checks in
                try await change.review(in: checks)
                guard await checks.holds else { return await checks.note("Nothing was applied.") }
                try await checks.run(StartClients(), Apply(change: change, timings: timings))
                if await checks.holds { try await checks.run(ReadBack()) }
            }
        }
    }
}
