package import Evidence
package import Machines

/// Everything that a drill of profile `lab` needs from this host; `DrillEnvironment` is the same for any profile.
package struct Workshop: Sendable {
    /// The checkout that the drills run from.
    package let checkout: Checkout
    /// The profile's folder.
    package let folder: ProfileFolder
    /// Where image, provisioned disks and checkpoints are kept.
    package let cache: Cache
    /// Where sandboxes live while they run.
    package let runs: RunFolders
    /// Turns the profile into a checkpoint and restores it.
    package let builder: CheckpointBuilder
    package let environment: DrillEnvironment

    /// Finds the checkout, the profile and the tools on this host; nothing is built or started yet.
    ///
    /// - Throws: `DrillError` if one of them is missing, or if the profile has a manifest.
    package init(
        profile name: String = ProfileFolder.chosen,
        say: @escaping @Sendable (String) -> Void = Workshop.announce
    ) throws {
        environment = try DrillEnvironment(profile: name, say: say)
        guard let profile = environment.profile as? BuiltInProfile else {
            throw DrillError(
                "this is written for the services of profile `lab`, but profile `\(name)` has other services",
                next:
                    "run it with DRILL_PROFILE=lab, or write it with `DrillCase`, as the suites in Drills/ are"
            )
        }
        checkout = environment.checkout
        folder = profile.files
        cache = environment.cache
        runs = environment.runs
        builder = try profile.builder(
            cache: cache, runs: runs, progress: BringUp(timings: environment.timings, say: say))
    }

    /// Reports a line of progress, as `DrillEnvironment.announce(_:)` does.
    package static func announce(_ line: String) { DrillEnvironment.announce(line) }

    /// The plan of one case of a drill, from the runbook, the map and the human's table.
    ///
    /// - Throws: An error that names the file and line of what is missing.
    package func plan(drill: String, case name: String) throws -> DrillPlan {
        var plan = try environment.plan(drill: drill, case: name)
        plan.say = { _ in }
        return plan
    }

    /// Where verdicts go: `evidence/` in the checkout, or the folder that DRILL_EVIDENCE names.
    package var evidence: EvidenceStore { environment.evidence }

    package func fixture(_ checkpoint: Checkpoint) -> DrillFixture {
        DrillFixture(environment: environment, builder: builder, checkpoint: checkpoint)
    }
}

extension CurrentRun {
    /// Restores a lab for a case, runs `body` with it and the draft of the case's verdict, and ends the lab.
    package nonisolated(nonsending) func withLab<Value>(
        for plan: DrillPlan, in workshop: Workshop, from checkpoint: Checkpoint,
        _ body: (Sandbox, VerdictDraft) async throws -> Value
    ) async throws -> Value {
        try await withLab(for: plan, of: workshop.fixture(checkpoint), body)
    }

    /// Proves a sandbox's isolation, and drafts the verdict of its case.
    package func draft(
        in workshop: Workshop, from checkpoint: Checkpoint, proving sandbox: Sandbox
    ) async throws -> VerdictDraft {
        try await draft(of: workshop.fixture(checkpoint), proving: sandbox)
    }
}

extension WayIn {
    /// Sets up the operator's side of a sandbox of profile `lab`, and records how other processes can enter it.
    package static func leave(in sandbox: Sandbox) throws { try leave(to: Lab(sandbox)) }
}
