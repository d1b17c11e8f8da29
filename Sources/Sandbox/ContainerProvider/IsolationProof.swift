import Boundary
import Foundation
import Machines

/// Checks that a container's root user is isolated from the host.
///
/// The machine's programs could lie, so facts about its first process are read from the host's `/proc` where possible.
struct IsolationProof {
    /// The host's pid of the machine's first process.
    let process: Int32
    /// The host's folder that the machine may have mounted.
    let disk: String
    /// The ports of the sandbox's bridge, and the one that must be the machine's.
    let bridge: (ports: [String], own: String)
    /// What ``probe`` printed in the machine.
    let probed: String
    /// The host's folder that all machines of the sandbox may have mounted, if the lab has one.
    var sharedDisk: String?

    /// A script that prints what the machine's root user must not be able to reach, as lines such as `card PATH`.
    static let probe = """
        for setting in sys/kernel/core_pattern sys/vm/overcommit_memory sys/fs/file-max sysrq-trigger; do
            [ ! -w /proc/$setting ] || echo setting $setting
        done
        for card in /sys/class/net/*/device; do [ ! -e "$card" ] || echo card "$card"; done
        [ ! -e "$0" ] || echo file "$0"
        """

    private static let namespaces = ["user", "net", "mnt", "pid", "ipc", "uts", "cgroup"]
    private static let devices = ["/null", "/zero", "/full", "/random", "/urandom", "/tty"]
    /// File systems that hold no file of the host, when a machine mounts them.
    private static let ownFileSystems: Set = [
        "overlay", "proc", "sysfs", "tmpfs", "ramfs", "devpts", "mqueue", "binfmt_misc",
    ]

    /// For each check: its name, the violations found, and the text to show if there are none.
    var findings: [(name: String, wrong: [String], otherwise: String)] {
        [
            ("ids", hostIDs, "subordinate ones alone: neither the host's root nor this user"),
            ("namespaces", sharedNamespaces, "its own: " + Self.namespaces.joined(separator: " ")),
            ("network", cables, "no network card; its cable ends at the sandbox's bridge"),
            (
                "files of the host", hostMounts + found("file"),
                "none but its own \(sharedDisk == nil ? "disk" : "disks") and six harmless devices"
            ),
            ("kernel settings of the host", found("setting"), "none that can be written"),
            (
                "system calls", filters(of: "\(process)") > filters(of: "self") ? [] : ["no filter"],
                "filtered"
            ),
        ]
    }

    private func found(_ kind: String) -> [String] {
        probed.split(separator: "\n").filter { $0.hasPrefix(kind + " ") }.map {
            String($0.dropFirst(kind.count + 1))
        }
    }

    private var cables: [String] {
        found("card")
            + (bridge.ports.contains(bridge.own) ? [] : ["\(bridge.own) is not attached to the bridge"])
    }

    private var hostIDs: [String] {
        [("uid", geteuid()), ("gid", getegid())].flatMap { kind, own -> [String] in
            let ranges = (HostFiles.text("/proc/\(process)/\(kind)_map") ?? "").split(separator: "\n").map {
                line in
                line.split(separator: " ").compactMap { Int($0) }
            }
            guard !ranges.isEmpty else { return ["no \(kind) map"] }
            return Set([0, Int(own)]).sorted().filter { id in
                ranges.contains { ($0[1]..<$0[1] + $0[2]).contains(id) }
            }
            .map { "the host's \(kind) \($0)" }
        }
    }

    private var sharedNamespaces: [String] {
        Self.namespaces.filter { kind in
            let links = ["self", "\(process)"].map {
                try? FileManager.default.destinationOfSymbolicLink(atPath: "/proc/\($0)/ns/\(kind)")
            }
            return links.contains(nil) || links[0] == links[1]
        }
    }

    private var hostMounts: [String] {
        let mounts = MountEntry.all(of: "\(process)")
        guard !mounts.isEmpty else { return ["its mounts cannot be read"] }
        let own = [disk, sharedDisk].compactMap { $0.flatMap(MountedPath.init(of:)) }
        let hosts = Set(MountEntry.all(of: "self").map(\.device))
        return mounts.filter { mount in
            if own.contains(where: { mount.device == $0.device && "\(mount.root)/".hasPrefix("\($0.path)/") })
            {
                return false
            }
            if Self.devices.contains(mount.root), mount.type.hasSuffix("tmpfs") { return false }
            // The kernel has only one instance of these file systems, and each namespace sees only its own part.
            if ["cgroup2", "nsfs"].contains(mount.type) { return false }
            return !Self.ownFileSystems.contains(mount.type) || hosts.contains(mount.device)
        }.map(\.place)
    }

    private func filters(of process: String) -> Int {
        let status = HostFiles.text("/proc/\(process)/status") ?? ""
        return status.firstMatch(of: /Seccomp_filters:\s*(\d+)/).flatMap { Int($0.1) } ?? 0
    }
}

extension ContainerMachine {
    func isolationChecks() async throws -> [BoundaryProof.Check] {
        let started = ContinuousClock.now
        async let ports = site.namespace.run(
            ["ip", "-brief", "link", "show", "master", "br0"], deadline: .seconds(60))
        let probed = try await run(
            ["sh", "-c", IsolationProof.probe, site.folder], input: nil, deadline: .seconds(60))
        guard probed.exit == 0, let systemd else {
            throw MachineError("\(name): its isolation could not be probed", lastSeen: probed.stderr)
        }
        let names = try await ports.text.split(separator: "\n").map {
            String($0.prefix { $0 != "@" && $0 != " " })
        }
        let proof = IsolationProof(
            process: systemd, disk: files.disk, bridge: (names, name), probed: probed.stdout,
            sharedDisk: SharedDisk(at: site)?.disk)
        let seconds = (ContinuousClock.now - started) / .seconds(1)
        return proof.findings.map { check, wrong, otherwise in
            BoundaryProof.Check(
                check: "machine \(name): \(check)", ok: wrong.isEmpty,
                seen: wrong.isEmpty ? otherwise : "not allowed: " + wrong.joined(separator: ", "),
                seconds: seconds)
        }
    }
}
