package import Boundary
import Foundation

/// Where a provider may put a machine: the sandbox's namespace and its folder.
package struct Site: Sendable {
    /// The namespace in which everything that speaks IP runs.
    package let namespace: Namespace
    /// The sandbox's folder on the host, with its logs; only parts of it are visible inside.
    package let folder: String
    /// The part of the folder that processes inside can write to, as `/sandbox`; use it through ``SharedPath`` alone.
    package var shared: String { RunFolders.shared(in: folder) }
    /// The plan that the machine belongs to.
    package let plan: LabPlan
    /// The host's folder for the frozen lab, which is `/frozen` inside; nil unless a checkpoint is being made.
    package let frozen: String?
    /// Whether the machines start from a finished checkpoint, and not from an earlier stage of its build.
    package var isRestored = false

    /// The folder of a lab's services, in ``shared``.
    ///
    /// A checkpoint keeps it under the same name.
    package static let kept = "services"

    /// The log file of a process of the sandbox.
    package func log(_ name: String) -> String { "\(folder)/logs/\(name).log" }

    /// Sets up a new sandbox: its folder, its safe, and its namespace with a bridge for the machines.
    ///
    /// Only the shared part of the folder is visible inside. The logs and the generated `/etc` are kept outside that
    /// part, so nobody inside can replace them with links. The safe is writable only while a checkpoint is being made.
    static func open(_ request: SiteRequest, claim: Claim) async throws -> Site {
        let plan = request.plan
        let folder = claim.lease.folder
        let shared = RunFolders.shared(in: folder)
        for part in ["\(folder)/logs", shared] + plan.machines.map({ "\(shared)/\($0.name)" }) {
            try HostFiles.makePrivateFolder(part)
        }
        if let stage = request.source.stages.last {
            try FileManager.default.copyItem(atPath: "\(stage.path)/safe", toPath: "\(folder)/safe")
            try copyKept(from: stage.path, to: shared)
        } else {
            try HostFiles.makePrivateFolder("\(folder)/safe")
        }
        var layout = try layout(for: request, of: claim.lease)
        try request.runtime.prepare(&layout, for: plan, from: request.source)
        let namespace = try await Stages.measure(.namespace) { try await Namespace.open(layout) }
        var site = Site(namespace: namespace, folder: folder, plan: plan, frozen: request.freezeInto)
        if case .checkpoint = request.source { site.isRestored = true }
        return site
    }

    static func layout(for request: SiteRequest, of lease: Lease) throws -> NamespaceLayout {
        let plan = request.plan
        let folder = lease.folder
        var mounts = [
            Mount(source: RunFolders.shared(in: folder), target: "/sandbox", writable: true),
            Mount(source: "\(folder)/safe", target: "/safe", writable: request.freezeInto != nil),
            Mount(source: plan.folder, target: "/profile", writable: false),
            Mount(source: request.tools, target: "/tools", writable: false),
        ]
        for (target, source) in request.programs {
            mounts.append(Mount(source: source, target: target, writable: false))
        }
        if let freezeInto = request.freezeInto {
            mounts.append(Mount(source: freezeInto, target: "/frozen", writable: true))
        }
        var layout = NamespaceLayout(
            id: lease.id, mounts: mounts, hosts: plan.hosts, startup: startup, statusFolder: folder,
            prod: try ProdAddresses(networks: plan.production))
        layout.asksResolver = true
        return layout
    }

    /// Copies ``kept`` out of a cache entry, if that has it.
    package static func copyKept(from entry: String, to folder: String) throws {
        guard HostFiles.isFolder("\(entry)/\(kept)") else { return }
        try FileManager.default.copyItem(atPath: "\(entry)/\(kept)", toPath: "\(folder)/\(kept)")
    }

    /// The script that makes the sandbox's network: one bridge, and no route out.
    private static var startup: String {
        """
        set -e
        sysctl -qw net.ipv6.conf.all.disable_ipv6=1 2>/dev/null || true
        ip link set dev lo up
        ip link add name br0 type bridge
        ip address add \(LabPlan.operatorAddress)/24 dev br0
        ip link set dev br0 up
        """
    }
}

/// What a new sandbox is made from.
struct SiteRequest {
    var plan: LabPlan
    var purpose: String
    var runtime: any Runtime
    var source: BootSource
    /// The folder that receives the frozen lab, if the sandbox is to become a checkpoint.
    var freezeInto: String?
    var tools: String
    /// The harness's programs on the host, by their paths inside.
    var programs: [String: String] = [:]
}
