import Basics
package import DrillLab
import DrillManifest
package import Evidence
import Foundation
package import Machines

/// A profile whose checkpoint is ready, so that its cases can run, each in a sandbox of its own.
package struct DrillFixture: Sendable {
    /// The outcome of a request to run a case.
    package enum Outcome: Sendable {
        /// The case ran, and has this verdict and evidence.
        case ran(Verdict, EvidenceCase)
        /// The case was skipped, for example because the provider lacks a capability that it needs.
        case notRun(SkippedCase)
    }

    /// The project, profile and host.
    @Indirect package private(set) var environment: DrillEnvironment
    /// The builder that restores the checkpoint.
    @Indirect package private(set) var builder: CheckpointBuilder
    /// The healthy lab that every case begins with.
    @Indirect package private(set) var checkpoint: Checkpoint

    /// The project that the evidence describes.
    ///
    /// This is usually the same as `environment`. When a change is applied, `subject` is the project with the change,
    /// and `environment` is the project before the change.
    @Indirect package var subject: DrillEnvironment
    /// Nil if this process prepares no sandbox in advance.
    package var spare: SpareSandbox?
    /// The process that an earlier command has left to prepare one.
    @Indirect var keeper: SpareKeeper?
    /// Whether the software versions are read from the machines even if the cache has them.
    package var observesAgain = false
    let plainQuietRuns = QuietRuns.Shared()

    /// Creates a fixture whose evidence describes the same project that the checkpoint was built from.
    package init(environment: DrillEnvironment, builder: CheckpointBuilder, checkpoint: Checkpoint) {
        self.environment = environment
        subject = environment
        self.builder = builder
        self.checkpoint = checkpoint
    }

    /// Runs a case in a freshly restored lab, or lists it as not run if the provider lacks what the case needs.
    ///
    /// - Parameters:
    ///   - adjust: Changes the plan before the case runs. For example, a control uses it to empty the section.
    ///   - body: Runs the phases of the case, such as injecting the fault and following the section.
    /// - Throws: An error if the case's plan cannot be made, or if its lab cannot be started.
    package func run(
        _ one: DrillCase, in run: CurrentRun = .on(.verdicts), adjust: (inout DrillPlan) -> Void = { _ in },
        body: @Sendable (CaseRun, Scenario) async throws -> Void = { try await $0.play($1) }
    ) async throws -> Outcome {
        if let skipped = environment.skipping(one) {
            try await run.evidence(of: self).skip(skipped)
            environment.say("\(one.drill) / \(one.name): \(skipped.words)")
            return .notRun(skipped)
        }
        var plan = try await environment.judgedPlan(drill: one.drill, case: one.plain.name)
        plan.caseName = one.name
        plan.variant = one.variant
        adjust(&plan)
        let (verdict, evidence) = try await drill(plan, in: run) { caseRun in
            try await body(caseRun, caseRun.lab.scenario(of: one.plain))
        }
        return .ran(verdict, evidence)
    }

    /// Returns a redactor that removes the checkpoint's secrets from a text.
    package func redactor() throws -> Redactor {
        try Redactor(environment.profile.secrets(in: checkpoint.safe))
    }

    /// Computes the digests of everything that a verdict depends on, such as the lab's files and the runbook.
    package func digests() throws -> Digests {
        let profile = subject.profile
        var digests = try subject.checkout.digests(of: profile)
        digests.image = checkpoint.description.digests["image"]
        digests.checkpoint = checkpoint.description.digests["checkpoint"]
        digests.runbook = try FileDigest.sha256(of: profile.runbookPath)
        // When a change is applied, the lab was built without the change.
        let digestsAtBuild = try environment.checkout.digests(of: environment.profile)
        digests.builtFrom = Digests.lab(plays: digestsAtBuild.plays, clones: digestsAtBuild.clones)
        return digests
    }
}
