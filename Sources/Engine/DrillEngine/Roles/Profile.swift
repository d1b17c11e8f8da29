package import Boundary
package import DrillManifest
package import Machines
package import Operator
package import Runbooks

/// One lab as the engine knows it: how it is built, its drills, and the runbook that recovers it.
package protocol Profile: Sendable {
    /// Its name in RECOVERY_MAP.md and in verdicts.
    var name: String { get }
    /// Its folder on this host.
    var folder: String { get }
    /// The files from which the profile reads its playbooks and scripts.
    var profileFiles: ProfileFiles { get }
    /// The name of the provider that runs the lab unless the user chooses another one.
    var defaultProvider: String { get }
    /// Its drills, in the order in which they are listed.
    var drills: [DrillDefinition] { get }
    /// Its fidelity gates.
    var gates: [FidelityGate] { get }
    var abilities: ProfileAbilities { get }
    /// The file of its runbook.
    var runbookPath: String { get }

    /// Reads the runbook.
    func runbook() throws -> Runbook
    /// Reads what the simulated operator does at each manual step.
    func manualSteps() throws -> HumanTable
    /// Returns the plan of one case; `row` is the drill's row in RECOVERY_MAP.md, which names the section to follow.
    func plan(for row: RecoveryMap.Row, case name: String, on provider: any Provider) throws -> DrillPlan
    /// The addresses that no sandbox may reach.
    func production() throws -> ProdAddresses
    /// Fetches the necessary tools, and returns the builder that builds and restores the checkpoint.
    func builder(
        on provider: any Provider, cache: Cache, runs: RunFolders, progress: BringUp
    ) async throws -> CheckpointBuilder
    /// The secrets in a sandbox's or a checkpoint's secret store, and those that the profile gives, by name.
    func secrets(in folder: String) throws -> [String: String]
    /// Returns the interface to the lab in a sandbox of this profile, without contacting that lab.
    func system(in sandbox: Sandbox) throws -> any RunningLab
}

extension Profile {
    /// Returns the drill with this name, in any letter case.
    ///
    /// - Throws: `DrillError` if there is no such drill. The error lists all names, and may suggest a similar one.
    package func drill(named name: String) throws -> DrillDefinition {
        try CaseSelection.drill(named: name, of: self)
    }
}
