import Boundary
import DrillEngine
import DrillLab
import DrillManifest
import Evidence
import Judges
import Machines

/// Checks a change without applying it, and writes the verdict.
///
/// Only the operator's side of the sandbox is needed, so no machine is started.
struct ReviewRun: Sendable {
    private var fixture: DrillFixture
    private let baseCommit: String

    /// Prepares the check; `base` is the project as it was at `baseCommit`, and its provider must be `NoMachines`.
    init(of project: DrillEnvironment, on base: DrillEnvironment, at baseCommit: String) async throws {
        self.baseCommit = baseCommit
        fixture = try await base.prepare()
        fixture.subject = project
    }

    /// Runs checks that only inspect a change, such as an OpenTofu plan, and writes the verdict.
    ///
    /// - Parameter variant: Only names the verdict. The checks are the same for every variant.
    func verdict(
        on variant: Verdict.ChangeVariant?, in run: CurrentRun,
        by review: @Sendable (CheckRun) async throws -> Void
    ) async throws -> Verdict {
        let label = CaseLabel(
            ChangeCase(afterDrill: nil, variant: variant), base: baseCommit, say: fixture.subject.say)
        return try await run.withLab(labelled: label, of: fixture) { sandbox, draft in
            let system = try fixture.environment.profile.system(in: sandbox)
            return try await CheckRun.run(
                label, on: system, draft: draft, recordings: fixture.subject.settings.recordings, review
            ).verdict
        }
    }
}
