import Boundary
import DrillManifest
import Foundation
import Machines

/// The single checks that make up a ``HostReport``.
struct HostLook {
    let cache: Cache
    let runs: RunFolders
    /// The memory of all machines of a sandbox.
    let machinesMB: Int

    /// The memory that must be free before a sandbox starts.
    var neededMemoryMB: Int { machinesMB + LabPlan.hostReserveMB }

    /// A program, and what it is needed for.
    typealias Need = (program: String, use: String)

    static let neededByEveryLab: [Need] =
        ["bwrap", "nsenter", "setpriv"].map { ($0, "the isolation") } + [
            ("socat", "the forwards"), ("mmdebstrap", "the image"), ("ansible-playbook", "the plays"),
            ("openssl", "the plays"), ("dnsmasq", "the lab's names"),
        ] + ["ssh", "curl", "git", "jq", "psql"].map { ($0, "the operator") }
    static let neededByDownloads: [Need] = [("squid", "downloads"), ("haproxy", "downloads")]
    static let neededByVMs: [Need] = [
        ("qemu-system-\(Architecture.host.kernelName)", "the machines"), ("qemu-img", "their disks"),
        ("nbdkit", "their disks"),
    ]

    static func programs(_ needed: [Need], remedy: String = HostReport.setup) -> [HostCheck] {
        needed.map { name, use in
            guard let found = find(name) else {
                return .missing(name, "not on PATH, needed for \(use)", remedy: remedy)
            }
            return .good(name, found)
        }
    }

    /// Without one of these, some of a client's questions would not be asked.
    static var missingLibraries: [HostCheck] {
        [("dns", "dnspython"), ("lxml", "lxml"), ("pymysql", "pymysql")]
            .filter { module, _ in
                !FileManager.default.fileExists(atPath: "/usr/lib/python3/dist-packages/\(module)")
            }
            .map { _, name in
                .missing("python3-\(name)", "needed to ask as a client does", remedy: HostReport.setup)
            }
    }

    private static func find(_ program: String) -> String? {
        // Also search /usr/sbin: servers are there, and an ordinary user's PATH lacks that folder.
        let path = Settings.current.variables["PATH"] ?? ""
        let folders: [Substring] = path.split(separator: ":") + ["/usr/sbin"]
        return folders.map { "\($0)/\(program)" }.first { FileManager.default.isExecutableFile(atPath: $0) }
    }

    /// Opens a namespace with a bridge and a tap, because the programs may be installed and still not work here.
    func namespaces(withTap: Bool) async -> HostCheck {
        let folder = "\(runs.root)/doctor-\(getpid())"
        defer { try? FileManager.default.removeItem(atPath: folder) }
        let startup =
            "ip link set lo up; ip link add name br0 type bridge"
            + (withTap ? "; ip tuntap add dev tap0 mode tap; ip link set dev tap0 master br0 up" : "")
        do {
            let namespace = try await Namespace.open(
                NamespaceLayout(id: "doctor", startup: startup, statusFolder: folder))
            await namespace.close()
            return .good("namespaces", "one was opened, with a bridge\(withTap ? " and a tap" : "") in it")
        } catch let BoundaryError.hostLacks(what, remedy) {
            let installs = remedy.contains("apt-get")
            return .missing("namespaces", what, remedy: installs ? HostReport.setup : remedy)
        } catch {
            return .missing("namespaces", "\(error)")
        }
    }

    var tunnels: HostCheck {
        let device = "/dev/net/tun"
        // The check of namespaces has the same remedy, word for word, so that the report names it once.
        let remedy = "\(HostRequirements.sudo)modprobe tun && \(HostRequirements.sudo)chmod 0666 \(device)"
        guard FileManager.default.fileExists(atPath: device) else {
            return .missing(device, "there is none", remedy: remedy)
        }
        guard access(device, R_OK | W_OK) == 0 else {
            return .missing(device, "this user may not open it", remedy: remedy)
        }
        return .good(device, "this user may open it")
    }

    func acceleration(needsKVM: Bool) -> HostCheck {
        let name = "acceleration"
        if let emulation = Emulation(by: cache) {
            return needsKVM
                ? .missing(name, "this lab needs KVM, but \(emulation.reason)", remedy: emulation.remedy)
                : .note(name, "emulation, since \(emulation.reason)", remedy: emulation.remedy)
        }
        guard let choice = saved(AcceleratorChoice.self, at: Emulation.memory(in: cache)) else {
            return .note(
                name, "/dev/kvm can be opened; the first start of a lab tests whether a guest boots with it")
        }
        return .good(name, "kvm: \(choice.reason)")
    }

    var checkpoint: HostCheck {
        let taken = ((try? cache.list()) ?? []).filter { $0.kind == "checkpoint" }
        guard !taken.isEmpty else {
            return .note("checkpoint", "none yet; the first drill builds it", remedy: "drillctl checkpoint")
        }
        return .good("checkpoint", "\(taken.count) in \(cache.root)")
    }
}
