import Boundary
import Foundation

/// The capability to limit memory and the number of processes: of a machine, and of a unit or container in it.
///
/// A VM has it through its kernel, and a container through the host's cgroup controllers. It is not a case of
/// ``Capability``, because that enum is public and must not get new cases.
package enum ResourceLimits {
    /// Why containers cannot have resource limits on a host.
    package enum Obstacle: Equatable, Sendable, CustomStringConvertible {
        /// The host has these controllers in cgroup v1, or not at all.
        case notOnHost([String])
        /// The host has these controllers, but does not delegate them to this user.
        case notDelegated([String])

        /// What is missing, in words.
        package var description: String {
            switch self {
            case .notOnHost(let names): "this host's cgroup v2 lacks \(names.joined(separator: ", "))"
            case .notDelegated(let names): "this user's cgroup lacks \(names.joined(separator: ", "))"
            }
        }

        /// How to remove the obstacle.
        package var remedy: String {
            switch self {
            case .notOnHost: "boot the host with systemd.unified_cgroup_hierarchy=1 cgroup_enable=memory"
            case .notDelegated: "run `drillctl setup`"
            }
        }
    }

    /// The capability's name in manifests and messages.
    package static let name = "resource-limits"

    /// The controllers that a container gets; k3s does not start if any of them is missing.
    package static let controllers = ["cpu", "cpuset", "memory", "pids"]

    /// Why containers cannot have limits on this host, found without changing anything; nil if they can.
    package static let obstacle: Obstacle? = {
        guard let own = try? ControlGroup.own() else { return .notOnHost(controllers) }
        return obstacle(in: own, user: geteuid(), hasSystemd: exists("/run/systemd/system"))
    }()

    static func obstacle(in own: ControlGroup, user: uid_t, hasSystemd: Bool) -> Obstacle? {
        let top = own.top
        guard top.missingControllers.isEmpty else { return .notOnHost(top.missingControllers) }
        let manager = user == 0 ? top : top["user.slice/user-\(user).slice/user@\(user).service"]
        let missing = (own.distributor ?? (hasSystemd ? manager : nil))?.missingControllers ?? controllers
        return missing.isEmpty ? nil : .notDelegated(missing)
    }
}

extension ControlGroup {
    /// The number of process ids that the kernel gives a small server.
    private static let mostProcesses = 32768

    fileprivate var missingControllers: [String] {
        let present = words(in: "cgroup.controllers")
        return ResourceLimits.controllers.filter { !present.contains($0) }
    }

    func passOnControllers() throws {
        try write(
            ResourceLimits.controllers.map { "+\($0)" }.joined(separator: " "), to: "cgroup.subtree_control")
    }

    /// Limits this cgroup to `memoryMB` without swap, and gives its children the controllers.
    ///
    /// Its parent must be the child of a cgroup from ``delegated(withControllers:)``, and neither may have processes.
    package func limit(memoryMB: Int) throws {
        try parent.passOnControllers()
        try passOnControllers()
        try write("\(memoryMB << 20)", to: "memory.max")
        try write("\(Self.mostProcesses)", to: "pids.max")
        if exists("\(path)/memory.swap.max") { try write("0", to: "memory.swap.max") }
    }

    /// Whether this cgroup's own memory limit, not that of a child, has triggered the kernel's OOM killer.
    package var hasRunOutOfMemory: Bool {
        let events = words(in: "memory.events.local")
        return zip(events, events.dropFirst()).contains { $0 == "oom" && $1 != "0" }
    }
}

extension Provider {
    /// Whether its machines have ``ResourceLimits`` on this host.
    package var enforcesLimits: Bool {
        capabilities.contains(.ownKernel) || ResourceLimits.obstacle == nil
    }
}

extension Sandbox {
    /// One sentence for each container that has used all of its memory.
    package var memoryShortages: [String] {
        machines.values.filter { ($0 as? any SharedKernelMachine)?.hasRunOutOfMemory == true }.map {
            "\($0.name) has used all of its \($0.spec.memoryMB) MiB, so the kernel killed a process; "
                + "if production's machine has more, raise its `memory`"
        }.sorted()
    }
}
