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

    /// The programs that every sandbox needs, and what for.
    private static let common = [
        ("bwrap", "the isolation"), ("nsenter", "the isolation"), ("setpriv", "the isolation"),
        ("socat", "the forwards"),
        ("mmdebstrap", "the image"), ("ansible-playbook", "the plays"), ("openssl", "the plays"),
        ("ssh", "the operator"),
    ]
    static let neededByVMs = [
        ("qemu-system-\(Architecture.host.kernelName)", "the machines"), ("qemu-img", "their disks"),
        ("nbdkit", "their disks"),
    ]
    static let neededByManifests = common + ["curl", "git", "jq", "psql"].map { ($0, "the operator") }
    /// The programs that profile `lab` needs.
    static let needed = neededByVMs + common

    func programs(_ needed: [(String, String)]) -> [HostCheck] {
        needed.map { name, use in
            guard let found = find(name) else { return .missing(name, "not on PATH, needed for \(use)") }
            return .good(name, found)
        }
    }

    private func find(_ program: String) -> String? {
        // Also search /usr/sbin: servers are there, and an ordinary user's PATH lacks that folder.
        let path = Settings.current.variables["PATH"] ?? ""
        let folders: [Substring] = path.split(separator: ":") + ["/usr/sbin"]
        return folders.map { "\($0)/\(program)" }.first { FileManager.default.isExecutableFile(atPath: $0) }
    }

    /// Opens a namespace with a bridge and a tap, because the programs may be installed and still not work here.
    func namespaces(withTap: Bool = true) async -> HostCheck {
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

    /// Whether the image can be built here.
    ///
    /// Its files have many owners, which an ordinary user has only in a user namespace.
    func owners() async -> HostCheck {
        guard !ImageRecipe.asRoot.isEmpty else { return .good("owners", "root can give files any owner") }
        guard find("newuidmap") != nil else { return .missing("owners", "newuidmap is not on PATH") }
        do {
            let said = try await HostTrial.run(ImageRecipe.asRoot + ["true"], seconds: 30)
            guard !said.succeeded else {
                return .good("owners", "this user can give files other owners in a namespace")
            }
            guard said.exit != 128 + SIGKILL else {
                return .missing(
                    "owners", "`unshare` did not end in 30 s", remedy: "try again when the host is less busy")
            }
            // newuidmap says this if the user has no range of ids. Any other error means that the kernel refuses.
            guard said.errorText.contains("no line matching user") else {
                return .missing("owners", said.lastWords, remedy: HostRequirements.allowingNamespaces)
            }
            let first = Self.firstFreeOwner
            let last = Self.firstFreeOwner + 65535
            return .missing(
                "owners", said.lastWords,
                remedy: "sudo usermod --add-subuids \(first)-\(last) --add-subgids \(first)-\(last) "
                    + NSUserName())
        } catch {
            return .missing("owners", "\(error)")
        }
    }

    /// The first id after all ranges that other users were given (subuid(5)): users who share a range own each other's
    /// files.
    private static var firstFreeOwner: Int {
        ["/etc/subuid", "/etc/subgid"].flatMap { file in
            ((try? String(contentsOfFile: file, encoding: .utf8)) ?? "").split(separator: "\n").map { line in
                line.split(separator: ":").dropFirst().compactMap { Int($0) }.reduce(0, +)
            }
        }.reduce(100_000, max)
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

    /// The accelerator that was chosen when machines first ran here, or else what `/dev/kvm` suggests.
    ///
    /// Trying it out would need an image.
    var acceleration: HostCheck {
        let file = "\(cache.root)/accelerator-\(Architecture.host.rawValue).json"
        if let choice = saved(AcceleratorChoice.self, at: file) {
            let seen = "\(choice.accelerator.rawValue): \(choice.reason)"
            guard choice.accelerator == .emulation else { return .good("acceleration", seen) }
            return .note("acceleration", seen)
        }
        guard FileManager.default.fileExists(atPath: "/dev/kvm") else {
            return .note("acceleration", "emulation: there is no /dev/kvm")
        }
        guard access("/dev/kvm", R_OK | W_OK) == 0 else {
            return .note(
                "acceleration",
                "emulation: this user may not open /dev/kvm: sudo usermod -aG kvm \(NSUserName()), "
                    + "then log in again")
        }
        return .note(
            "acceleration",
            "/dev/kvm can be opened; the first start of a lab tests whether a guest boots with it")
    }

    var checkpoint: HostCheck {
        let taken = ((try? cache.list()) ?? []).filter { $0.kind == "checkpoint" }
        guard !taken.isEmpty else {
            return .note("checkpoint", "none yet; the first drill builds it", remedy: "drillctl checkpoint")
        }
        return .good("checkpoint", "\(taken.count) in \(cache.root)")
    }
}
