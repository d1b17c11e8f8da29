import Boundary
import DrillManifest
import FaultsAndProbes
import Machines
import Provisioning

/// Provisions the built-in base, and deploys the project only after a restore, so that an edit never rebuilds the machines.
///
/// If the lab was saved with a deployment, only the differences are deployed.
struct GitOpsProvisioning: LabRecipe {
    /// The provisioning of the machines alone, with only the probes that need no Application.
    let base: ManifestProvisioning
    let profile: Profile
    let gitOps: GitOps
    let progress: BringUp

    var plan: LabPlan { base.plan }
    var provisioningSettings: String { base.provisioningSettings }
    var provisioningInputs: [String: String] { base.provisioningInputs }

    func serve(at site: Site) async throws -> (any SiteService)? { try await base.serve(at: site) }

    func provision(_ sandbox: Sandbox, progress: BringUp) async throws {
        try await base.provision(sandbox, progress: progress)
    }

    func awaken(_ sandbox: Sandbox, progress: BringUp) async throws {
        try await base.awaken(sandbox, progress: progress)
    }

    func verifyHealthy(_ sandbox: Sandbox, deadline: Duration) async throws {
        try await base.verifyHealthy(sandbox, deadline: deadline)
    }

    func handOver(_ sandbox: Sandbox) async throws {
        let authorities = PublicAuthorities(sandbox: sandbox.folder)
        try await authorities.collect()
        // Trust the lab's CA, which signs the certificate of the Ingresses.
        try await authorities.include(SharedPath("\(sandbox.safe)/ca.pem").text(), as: "lab")
        let testbed = try profile.testbed(in: sandbox)
        let settle = profile.manifest.settle
        for machine in sandbox.machines.keys {
            try await sandbox.network.buckets?.introduce(to: machine, in: testbed)
        }
        guard !GitOps.isWatched else { return }
        try await Downloads(of: profile.manifest).offer(in: testbed, progress: progress) { testbed in
            do {
                try await Deployment(
                    gitOps: gitOps, settle: settle, drillFiles: profile.drillFiles, isChange: false
                )
                .provision(
                    testbed, progress: progress)
                try await profile.provisionOnce(in: sandbox, progress: progress)
                _ = try await HealthCheck(probes: profile.health.probes.filter { $0.name != GitOps.probe })
                    .wait(in: testbed, within: settle * testbed.slowdown)
            } catch let error where error is Unhealthy || error is NotYet {
                throw DrillError(
                    "the project is not healthy", lastSeen: "\(error)",
                    next: "run `drillctl watch`, which keeps the lab while you fix it")
            }
        }
    }

    func deployedInputs() throws -> String? {
        var key = CacheKey()
        try profile.addDeployedInputs(to: &key)
        try key.add("programs", folder: GitOps.programs, except: "reading")
        key.add("pulled images", string: try profile.pulledImages.generation())
        return key.digest
    }

    func deployToSave(_ sandbox: Sandbox) async throws {
        let testbed = try profile.testbed(in: sandbox)
        try await profile.withholdDrillFiles(in: testbed)
        try await handOver(sandbox)
        try await gitOps.save(in: testbed)
    }
}

/// The step that gives a GitOps lab the working trees.
struct Deployment: Provisioner {
    let gitOps: GitOps
    /// How long it waits for the rollout, which needs the downloads; nil if its caller waits.
    let settle: Duration?
    var drillFiles: [String] = []
    /// Whether the lab runs an earlier revision, and is not being brought up.
    var isChange = true

    var summary: String { "push and sync" }

    func provision(_ testbed: Testbed, progress: BringUp) async throws {
        if isChange, settle != nil { try await gitOps.beginChange(in: testbed) }
        try await gitOps.deploy(in: testbed, drillFiles: drillFiles)
        guard let settle else { return }
        let findings = try await gitOps.follow(
            isChange ? .change : .start, in: testbed, grace: nil, within: settle * testbed.slowdown,
            say: progress.note)
        for note in findings.notes { progress.note(note) }
    }
}
