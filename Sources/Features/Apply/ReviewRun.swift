import Boundary
import DrillEngine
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
        let commit = await Commit(of: project.checkout)
        self.baseCommit = baseCommit
        fixture = try await base.prepare()
        fixture.subject = project
        fixture.preparedAt = commit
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
            let system = try OperatorAlone(lab: fixture.environment.profile.system(in: sandbox))
            return try await CheckRun.run(
                label, on: system, draft: draft, recordings: fixture.subject.settings.recordings, review
            ).verdict
        }
    }
}

/// The operator's side of a lab, without its stores, its probes and its logs.
private struct OperatorAlone: SystemUnderTest {
    let lab: any SystemUnderTest
    let stores = Stores(clients: [], authority: "/dev/null", timeout: .zero)

    private static let noMachines = DrillError("this sandbox has no machines")

    var sandbox: Sandbox { lab.sandbox }
    var manualSteps: ManualSteps { lab.manualSteps }

    func operatorRoot(isDrilled: Bool) throws -> OperatorRoot { try lab.operatorRoot(isDrilled: isDrilled) }
    func scenario(of one: DrillCase) throws -> Scenario { throw Self.noMachines }
    func becomesHealthy(within timeout: Duration) throws -> [String: String] { throw Self.noMachines }
    func baseline() throws -> any Baseline { throw Self.noMachines }
    func status() -> String { Self.noMachines.what }
    func lastLogs() -> [JournalEntry.Logged] { [] }
}
