import Boundary
import Foundation
import Machines

/// Checks that the host has what container machines need.
enum ContainerHost {
    static func findings() async -> [HostFinding] {
        let ids = await finding("subordinate ids") {
            let ids = try SubordinateIDs.current()
            return "\(SubordinateIDs.count) from \(ids.firstUser) on"
        }
        let mapper = await finding("newuidmap") {
            if geteuid() == 0 { return "root does not need it" }
            guard HostFiles.isExecutable("/usr/bin/newuidmap") else {
                throw MachineError("it is not installed")
            }
            return "/usr/bin/newuidmap"
        }
        let cgroup = await finding("delegated cgroup") { try await tryControlGroup() }
        guard ids.isMet, mapper.isMet else { return [ids, mapper, cgroup, watches] }
        let overlay = await finding(
            "overlay in a user namespace",
            remedy:
                "use Linux 5.14 or newer, DRILL_RUNS on ext4, XFS or Btrfs, and: \(HostRequirements.allowingNamespaces)"
        ) { try await tryOverlay() }
        let requirements = [ids, mapper, cgroup, overlay, watches]
        guard cgroup.isMet, overlay.isMet else { return requirements }
        let machine = await finding(
            "a machine",
            remedy: "run `drillctl cache verify --deep`, or use a host that docs/reference/machines.md lists"
        ) { try await tryMachine(from: .standard()) }
        return requirements + [machine]
    }

    /// Boots one machine as a lab does, since a host can meet each requirement and still fail to boot one.
    static func tryMachine(from cache: Cache) async throws -> String {
        let runtime = try await ContainerRuntime(files: ContainerImage(atHandIn: cache))
        return try await Site.withTrial(of: runtime, in: .open()) { site, spec in
            let machine = runtime.machine(spec, at: site)
            guard !runtime.image.isEmpty else {
                try await machine.tryBoot()
                return "its namespaces, network and mounts were created; there is no image to boot yet"
            }
            try await machine.replace(deadline: .seconds(120))
            try await machine.cutPower()
            return "one was booted"
        }
    }

    private static func finding(
        _ name: String, remedy: String = SubordinateIDs.setup, _ attempt: () async throws -> String
    ) async -> HostFinding {
        do {
            return HostFinding(name, seen: try await attempt())
        } catch BoundaryError.hostLacks(let what, let remedy) {
            return HostFinding(name, seen: what, remedy: remedy)
        } catch {
            return HostFinding(name, seen: "\(error)", remedy: remedy)
        }
    }

    private static func tryControlGroup() async throws -> String {
        let own = try await ControlGroup.delegated(withControllers: ResourceLimits.obstacle == nil)
        let trial = own["drill-\(UUID().uuidString)"]
        try trial.make()
        defer { rmdir(trial.path) }
        guard exists("\(trial.path)/cgroup.kill") else {
            throw BoundaryError.hostLacks(
                what: "this kernel cannot kill a cgroup", remedy: "use Linux 5.14 or newer")
        }
        return own.path
    }

    /// Mounts an empty machine's overlay in the sandboxes' folder, because not every file system can be an upper layer.
    private static func tryOverlay() async throws -> String {
        let runs = try RunFolders.open().root
        let folder = "\(runs)/doctor-\(UUID().uuidString)"
        let scripts = Scripts(in: folder)
        let said: CommandResult
        do {
            try scripts.write()
            try FileManager.default.createDirectory(
                atPath: "\(folder)/layer", withIntermediateDirectories: false,
                attributes: [.posixPermissions: 0o755])
            let files = MachineFiles(folders: ["\(folder)/layer"], disk: "\(folder)/disk")
            said = try await HostCommand.run(
                SubordinateIDs.current().asRoot + scripts.withRoot(of: files, ["touch", "root/written"]),
                deadline: .seconds(60))
        } catch {
            try? await Disk.remove(folder)
            throw error
        }
        try await Disk.remove(folder)
        guard said.succeeded else { throw MachineError(said.lastWords) }
        return "one was mounted in \(runs)"
    }

    /// Checks the limit of inotify instances: every systemd, kubelet and container shim uses some of this user's.
    private static var watches: HostFinding {
        let name = "inotify instances"
        let needed = 512
        let text = HostFiles.text("/proc/sys/fs/inotify/max_user_instances") ?? ""
        let allowed = Int(text.trimmingCharacters(in: .whitespacesAndNewlines)) ?? 0
        guard allowed < needed else { return HostFinding(name, seen: "\(allowed) for each user") }
        return HostFinding(
            name, seen: "\(allowed) for each user; parallel labs need \(needed)",
            remedy: SubordinateIDs.setup)
    }
}
