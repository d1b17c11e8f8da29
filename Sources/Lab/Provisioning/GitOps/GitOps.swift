package import Boundary
package import DrillManifest
import Foundation
package import Judges
package import Machines
import PinnedTools
package import StrictYAML

/// Deploys a project's working trees on the built-in base, and follows the rollout (docs/guides/02-charts.md).
///
/// The work is done inside the sandbox, by the programs in `Sources/Python/gitops`.
package struct GitOps: Sendable {
    /// What one look at the Applications has found.
    package struct Findings: Decodable, Sendable {
        /// Empty if all is healthy.
        var problems: [String]
        /// Whether the problems are errors, and not only a slow rollout.
        var hasFailed: Bool
        /// Whether the failure is certain, so that waiting cannot help; a Kubernetes event may show that.
        var isCertain: Bool
        let lacksOperator: Bool
        /// What was or would be pruned, and pages that their app does not know.
        package internal(set) var notes: [String]
        /// The hosts of the Ingresses.
        let hosts: [String]
        /// A digest of all that the user has given the lab.
        package let version: String
        /// Nil if they were not looked for, as while an Application is unhealthy.
        let faults: ClusterFault.Reading?
    }

    package struct Images: Decodable, Sendable {
        package let replaced: [ReplacedImage]
        package let inUse: Set<String>
        /// The hooks of each Application that uses a replaced image, and that was not synced.
        package let hooksLeftOut: [String: [String]]
    }

    /// Why a rollout is followed, which decides what is checked beside the Applications and their pages.
    package enum Purpose: String, Sendable {
        /// A lab is brought up.
        case start
        /// `apply`: new faults of routes and Services count too.
        case change
        /// `watch`: a CronJob that could not start counts too, and the user can accept a fault.
        case save
    }

    package static let standInsFile = "stand-ins.yml"
    /// The folder beside the manifest with the user's own images.
    package static let imagesFolder = "images"
    /// The name of the base's probe, whose checks ``follow(_:in:grace:within:say:)`` includes.
    package static let probe = "applications"
    /// The variable that keeps this probe from asking Argo CD for a refresh, which would help a section.
    package static let withoutRefresh = "GITOPS_NO_REFRESH"
    /// Whether a lab is restored for `watch`, which deploys by itself, because it must keep running if the deployment fails.
    @TaskLocal package static var isWatched = false

    /// The path of the GitOps program on the operator's side.
    package static let program = "/base/gitops/run"

    package static var programs: String { "\(Installation.folder)/Sources/Python/gitops" }

    /// What the operator's side sees of the base.
    package static var mounts: [Mount] {
        [BuiltInBase.oneNode, "cluster/plays", "cluster/bootstrap", "cluster/ansible.cfg"].map {
            Mount(source: "\(BuiltInBase.fixtures)/\($0)", target: "/base/\($0)")
        } + [Mount(source: programs, target: "/base/gitops")]
    }

    /// The files that the base's checkpoint is built from, by name.
    package static var provisioningInputs: [String: String] {
        let fixtures =
            ["base.yml", "build"].map { "\(BuiltInBase.oneNode)/\($0)" } + [
                "\(BuiltInBase.threeNodes)/base.yml", "cluster/plays", "cluster/bootstrap",
            ]
        return Dictionary(
            uniqueKeysWithValues: fixtures.map { ($0, "\(BuiltInBase.fixtures)/\($0)") }
                + ["coredns.py", "kube.py", "provisioner.py", "volumes.py"].map { ($0, "\(programs)/\($0)") }
        )
    }

    package var settings: GitOpsSettings
    private let archiveFolder: String
    private let pulledImages: PulledImages

    /// - Parameter original: If the files are a copy, their original folder, which has the images that git ignores.
    package init(_ node: YAMLNode, of manifest: ProfileManifest, files: ProfileFiles, original: String?)
        throws
    {
        let folder = URL(filePath: manifest.folder).standardizedFileURL.path
        settings = try GitOpsSettings(node, of: manifest, in: folder, files: files, original: original)
        archiveFolder = "\(manifest.folder(below: original))/\(Self.imagesFolder)"
        pulledImages = PulledImages(of: manifest, original: original)
        guard (try? FileManager.default.destinationOfSymbolicLink(atPath: archiveFolder)) == nil else {
            throw node.error("\(archiveFolder) is a link, which is never followed; make it a folder")
        }
    }

    /// The files and folders with the first Applications.
    package var roots: [String] { settings.roots }
    /// The names of the Applications that are not deployed.
    package var skipped: [String] { settings.skip.keys.sorted() }

    /// Whether the project has anything in the base's Vault.
    package var usesVault: Bool { settings.usesVault }

    /// The host's paths of the user's image archives.
    package var archives: [String] {
        ((try? FileManager.default.contentsOfDirectory(atPath: archiveFolder)) ?? []).filter {
            $0.hasSuffix(".tar")
        }
        .map { "\(archiveFolder)/\($0)" }
    }

    /// Gives the lab the files of `~/lab`, and makes Argo CD start to deploy them.
    ///
    /// - Parameter drillFiles: The paths that a saved lab lacks, and that alone are no reason for a commit.
    package func deploy(in testbed: Testbed, drillFiles: [String]) async throws {
        if var faults = try faults(in: testbed) {
            faults.beginSave()
            try keep(faults, in: testbed)
        }
        let encoder = JSONEncoder()
        encoder.outputFormatting = .sortedKeys
        _ = try await run(
            ["deploy"] + drillFiles,
            input: String(decoding: encoder.encode(settings), as: UTF8.self), in: testbed)
    }

    /// Notes the faults that the lab has already, so that a change is not blamed for them.
    package func beginChange(in testbed: Testbed) async throws {
        let printed = try await run(["faults"], in: testbed)
        let reading = try JSONDecoder().decode(ClusterFault.Reading?.self, from: Data(printed.utf8))
        try keep(ClusterFaults(before: reading?.all ?? []), in: testbed)
    }

    /// The faults before the last change or save, and at the last look; nil if the lab has had neither.
    package func faults(in testbed: Testbed) throws -> ClusterFaults? {
        let file = fileOfFaults(in: testbed)
        return try file.exists() ? JSONDecoder().decode(ClusterFaults.self, from: file.data()) : nil
    }

    private func keep(_ faults: ClusterFaults, in testbed: Testbed) throws {
        try fileOfFaults(in: testbed).replace(with: JSONEncoder().encode(faults))
    }

    /// They belong to one sandbox, so they lie beside the rest of its deployment's state.
    private func fileOfFaults(in testbed: Testbed) -> SharedPath {
        SharedPath("\(testbed.root.home)/.cache/gitops/faults.json")
    }

    /// What the last deployment has replaced, and the names of all images that the cluster uses.
    package func images(in testbed: Testbed) async throws -> Images {
        try await JSONDecoder().decode(Images.self, from: Data(run(["images"], in: testbed).utf8))
    }

    /// Leaves on the machines what `deploy` needs in a sandbox that is restored from them.
    package func save(in testbed: Testbed) async throws { _ = try await run(["save"], in: testbed) }

    /// Waits until every Application is healthy, and makes the hosts of their Ingresses resolve to the cluster.
    ///
    /// - Parameters:
    ///   - grace: How long an error may last; with nil, even rejected manifests have until the timeout,
    ///     but except for `.save` the wait ends once a failure is certain.
    ///   - say: Is told what is being waited for, whenever that has taken a while.
    /// - Throws: `Unhealthy`.
    package func follow(
        _ purpose: Purpose, in testbed: Testbed, grace: Duration?, within timeout: Duration,
        say: (String) -> Void
    ) async throws -> Findings {
        let deadline = ContinuousClock.now + timeout
        let turn = Duration.seconds(15)
        var said: [String] = []
        var wait = FaultWait(
            faults: try faults(in: testbed) ?? ClusterFaults(before: []), grace: grace ?? turn,
            isSave: purpose == .save)
        while true {
            let limits = [grace ?? turn, min(turn, timeout)].map { "\($0 / .seconds(1))" }
            var findings = try await JSONDecoder().decode(
                Findings.self, from: Data(run(["follow"] + limits + [purpose.rawValue], in: testbed).utf8))
            let hasWaited = !findings.problems.isEmpty
            if purpose != .start {
                wait.addFaults(to: &findings, at: .now, isLastLook: deadline <= .now)
                try keep(wait.faults, in: testbed)
            }
            try await testbed.sandbox.network.resolve(ingress: findings.hosts)
            guard !findings.problems.isEmpty else { return findings }
            let hasEnded = grace == nil ? findings.isCertain && purpose != .save : findings.hasFailed
            guard .now < deadline, !hasEnded else {
                var failure = Unhealthy([(findings.problems + findings.notes).joined(separator: "\n")])
                failure.isCertain = findings.isCertain
                failure.lacksOperator = findings.lacksOperator
                throw failure
            }
            // A fault may appear for a moment during a good rollout, so it is not mentioned at once.
            guard hasWaited || findings.hasFailed else {
                try await Task.sleep(for: .milliseconds(300))
                continue
            }
            if findings.problems != said {
                say("waiting for \(findings.problems.prefix(3).joined(separator: "; "))")
            }
            said = findings.problems
            if findings.hasFailed { try await Task.sleep(for: .seconds(2)) }
        }
    }

    private func run(_ arguments: [String], input: String? = nil, in testbed: Testbed) async throws -> String
    {
        let pulled = try pulledImages.mount()
        return try await testbed.with {
            $0.mounts.append(pulled)
            if HostFiles.isFolder(archiveFolder) {
                $0.mounts.append(Mount(source: archiveFolder, target: "/images/own"))
            }
            $0.mounts += Set(settings.images.map(\.mount))
        }.output(of: [Self.program] + arguments, input: input, timeout: .seconds(1800))
    }

    /// Downloads the base's tools unless they are cached; returns the operator's folder and the text of `tools.lock`.
    package static func tools(progress: BringUp) async throws -> (folder: String, lock: String) {
        // Work on a copy of the lock: an installation is read-only, and another processor type adds entries to it.
        let scratch = try TemporaryFolder()
        defer { scratch.remove() }
        let lock = "\(scratch.path)/\(ToolLock.fileName)"
        try FileManager.default.copyItem(
            atPath: "\(BuiltInBase.fixtures)/\(BuiltInBase.oneNode)/\(ToolLock.fileName)", toPath: lock)
        let bare = try YAMLNode(parsing: "{schema: 4, base: \(BuiltInBase.oneNode), gitops: {}}", file: "")
        let store = try ToolStore(cache: .standard(), manifest: ProfileManifest(bare, folder: scratch.path))
        let folder = try await store.fetch(progress: progress).operator
        return (folder, try String(contentsOfFile: lock, encoding: .utf8))
    }
}
