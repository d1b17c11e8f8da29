import Boundary
import Evidence
import Foundation
package import Machines

/// Profile `lab`: the services run directly on the machines, configured by the profile's Ansible plays.
package struct ServicesProfile: LabProfile {
    /// The machines to make, with their disks, host names and forwarded ports.
    package internal(set) var plan: LabPlan

    /// Three machines, as in prod.
    static let machines = (1...3).map { number in
        MachineSpec(
            name: "pi\(number)", address: "10.77.0.\(number)",
            hardwareAddress: "52:54:00:4d:00:0\(number)", memoryMB: 1024)
    }

    /// Creates the profile from its folder under `Fixtures/`.
    package init(folder: ProfileFolder, architecture: Architecture = .host) {
        plan = LabPlan(
            profile: folder.name, folder: folder.path, architecture: architecture, machines: Self.machines,
            diskMB: 4096,
            forwards: Self.machines.map { Forward(machine: $0.name, port: 8200) }
                + [Forward(machine: CanaryApp.name, port: CanaryApp.port)])
        plan.names = [CanaryApp.name: CanaryApp.address]
        // A copied project may have its own copy of the Ansible guard, and then no such folder.
        let collections = URL(filePath: folder.path).appending(path: "../../Ansible").standardized.path
        plan.collections = HostFiles.isFolder(collections) ? collections : nil
    }

    /// The files and folders that determine how the machines are configured; if one changes, a new checkpoint is built.
    ///
    /// These are the plays, the inventory, Ansible's settings, the app, the guard, and the code in `Profiles`.
    package var provisioningInputs: [String: String] {
        let code = URL(filePath: plan.folder).appending(path: "../../Sources/Labs/ProfileLab").standardized
            .path
        var inputs = isInstalled ? [:] : ["code": "\(code)/Profiles"]
        inputs["guard"] = plan.collections
        for name in SourceDigest.provisioning { inputs[name] = "\(plan.folder)/\(name)" }
        return inputs
    }

    /// The package version if the program is installed, since there are then no sources to hash; otherwise empty.
    package var provisioningSettings: String { isInstalled ? PackageVersion.number : "" }

    private var isInstalled: Bool { Installation.share.map { plan.folder.hasPrefix($0 + "/") } ?? false }

    /// Introduces the operator to the machines and runs the plays over the sandbox's inventory.
    ///
    /// - Throws: An error if the code in `Profiles` was edited after this program was built, because the lab would then be
    ///   cached as if the new code had built it.
    package func provision(_ sandbox: Sandbox, progress: BringUp) async throws {
        let checkout = URL(filePath: plan.folder).appending(path: "../..").standardized.path
        if let newer = BuildAge.own.newerSource(in: checkout, below: ["Sources/Labs/ProfileLab/Profiles"]) {
            throw DrillError("\(newer) is newer than this program", next: "run `make build`, then try again")
        }
        try await progress.step("install the operator's SSH key on the machines") {
            try await Introduction(sandbox: sandbox).make()
        }
        try await progress.step("run the plays") {
            try await Plays(sandbox: sandbox).run(progress: progress)
        }
        try await verifyHealthy(sandbox, deadline: .seconds(120))
    }

    /// Unseals Vault, makes the first machine its leader, and has the volume's standing files signed.
    ///
    /// An operator unseals Vault after every power-up too. Drills expect the leader on the first machine.
    package func awaken(_ sandbox: Sandbox, progress: BringUp) async throws {
        let vault = try Vault(in: sandbox)
        try await vault.unsealAll(within: .seconds(120))
        try await vault.makeLeader(plan.machines[0].name, within: .seconds(120))
        try await BitrotDetection(in: sandbox).signsStandingFiles(progress: progress)
    }

    /// Gives the app access to Vault, on the machine that runs the app, and waits until the app is healthy.
    package func handOver(_ sandbox: Sandbox) async throws {
        let app = try CanaryApp(in: sandbox)
        try await app.admit(on: plan.machines[0].name)
        try await app.becomesHealthy(within: .seconds(180))
    }

    /// Waits until Vault is healthy on all machines and the app reaches the volume.
    ///
    /// The app reaches its database only after ``handOver(_:)``, which gives it access to Vault.
    package func verifyHealthy(_ sandbox: Sandbox, deadline: Duration) async throws {
        async let vault: Survey = Vault(in: sandbox).becomesWhole(within: deadline)
        let app = try CanaryApp(in: sandbox)
        try await eventually("the app sees the volume", within: deadline, every: .guestPace) {
            let said = try await app.health()
            guard said["volume"] == "ok" else { throw NotYet("\(said)") }
        }
        _ = try await vault
    }
}
