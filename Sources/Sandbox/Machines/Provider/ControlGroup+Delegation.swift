import Boundary
import Foundation

/// How this process gets a cgroup for its sandboxes.
extension ControlGroup {
    /// The child cgroup into which processes are moved, since a cgroup with processes cannot pass controllers on.
    ///
    /// `setup-containers.sh` uses this name too.
    static let leaf = "drills-processes"

    /// A cgroup below which this process may make others.
    ///
    /// If its own is not this user's, as in a login by SSH, or cannot pass on the controllers, systemd is asked to move
    /// the process to a new one.
    ///
    /// - Parameter withControllers: Whether its children must have those of ``ResourceLimits``.
    /// - Throws: `BoundaryError.hostLacks` if there is no such cgroup.
    package static func delegated(withControllers: Bool = false) async throws -> ControlGroup {
        let own = try own()
        var found = withControllers ? own.distributor : [own.aboveLeaf].first(where: \.isWritable)
        if found == nil { found = await scope() }
        guard let found else {
            throw BoundaryError.hostLacks(
                what: "this user may not make cgroups in \(own.path)", remedy: SubordinateIDs.setup)
        }
        if withControllers { try await found.emptyAndPassOnControllers() }
        return found
    }

    private var aboveLeaf: ControlGroup { name == Self.leaf ? parent : self }

    /// The cgroup that can pass controllers on while this process stays in `self`; nil if there is none.
    ///
    /// Only the root cgroup may do so while it has processes, and only the root cgroup has no `cgroup.type`.
    var distributor: ControlGroup? {
        (name == Self.leaf || !exists("\(path)/cgroup.type")) && aboveLeaf.isWritable ? aboveLeaf : nil
    }

    /// Does for this running process what `systemd-run --scope -p Delegate=yes` does for a new one.
    private static func scope() async -> ControlGroup? {
        let name = "recovery-drills-\(getpid())"
        let unit = "\(name).scope"
        let properties = [
            ["PIDs", "au", "1", "\(getpid())"], ["Delegate", "b", "true"],
            ["TasksMax", "t", "\(UInt64.max)"],
        ]
        guard await startUnit(unit, with: properties) else { return nil }
        let scope = try? await eventually("systemd has moved this process", within: .seconds(10)) {
            try [own().aboveLeaf].first { $0.name == unit && $0.isWritable }
        }
        // If this fails, the next run removes the machines' cgroups.
        if let scope, geteuid() != 0 { _ = await startUnit("\(name).service", with: sweeper(of: scope)) }
        return scope
    }

    /// The properties of a service that removes a scope's cgroups when the scope ends, even after a SIGKILL.
    ///
    /// A user's systemd cannot remove them itself, since they belong to the machines' ids.
    private static func sweeper(of scope: ControlGroup) -> [[String]] {
        let command = Disk.asOwner + ["find", scope.path, "-depth", "-type", "d", "-delete"]
        let ignoresFailure = "true"
        return [
            ["BindsTo", "as", "1", scope.name], ["After", "as", "1", scope.name],
            ["Type", "s", "oneshot"], ["RemainAfterExit", "b", "true"],
            ["ExecStop", "a(sasb)", "1", command[0], "\(command.count)"] + command + [ignoresFailure],
        ]
    }

    /// Asks this user's systemd for a transient unit; each property is its name, its D-Bus type and its value.
    private static func startUnit(_ unit: String, with properties: [[String]]) async -> Bool {
        let call = [
            "busctl", geteuid() == 0 ? "--system" : "--user", "--", "call", "org.freedesktop.systemd1",
            "/org/freedesktop/systemd1", "org.freedesktop.systemd1.Manager", "StartTransientUnit",
            "ssa(sv)a(sa(sv))", unit, "fail", "\(properties.count)",
        ]
        let said = try? await HostCommand.run(
            call + properties.joined() + ["0"], environment: ["XDG_RUNTIME_DIR": "/run/user/\(geteuid())"],
            deadline: .seconds(20))
        // Another task of this process may have asked a moment ago.
        return said?.succeeded == true || said?.errorText.contains("already") == true
    }

    /// Moves all processes to ``leaf`` and passes the controllers on; it retries, since a process may fork meanwhile.
    private func emptyAndPassOnControllers() async throws {
        try await eventually("\(path) delegates its controllers", within: .seconds(10)) {
            if exists("\(path)/cgroup.type") {
                try self[Self.leaf].make()
                for process in words(in: "cgroup.procs") {
                    try self[Self.leaf].write(process, to: "cgroup.procs")
                }
            }
            try passOnControllers()
        }
    }
}
