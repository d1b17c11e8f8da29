import Boundary
import Machines

/// The operator's environment in a sandbox: a home with the lab's plays, the operator's safe, the tools and the lab's CA,
/// but no files of the host or of the harness.
struct OperatorDesk: Sendable {
    let root: OperatorRoot
    private let namespace: Namespace

    /// Where the operator finds the certificate of the lab's CA; VAULT_CACERT points to it.
    private static let authority = "/etc/ssl/lab-ca.pem"

    /// Sets up the operator's home, which the next section finds as the last one left it.
    ///
    /// - Parameter isDrilled: In a drill, `~/lab/mine` is empty: no commit has its files, so nobody could repeat the drill.
    init(in sandbox: Sandbox, isDrilled: Bool = false) throws {
        namespace = sandbox.namespace
        let safe = try OperatorSafe(sandbox)
        let home = "\(sandbox.folder)/operator"
        let ssh = "\(home)/.ssh"
        let laptop = OffsiteDisk(sandbox).laptop
        for folder in [home, ssh, laptop] { try SharedPath(folder).makeFolder() }
        let configuration = Self.sshConfiguration(for: sandbox.plan.machines.map(\.name))
        try SharedPath("\(ssh)/config").replace(with: Array(configuration.utf8))
        var root = OperatorRoot(
            home: home,
            mounts: [
                Mount(source: "\(sandbox.safe)/ca.pem", target: Self.authority),
                Mount(source: sandbox.tools, target: "/tools"),
                Mount(source: safe.folder, target: OperatorSafe.inside, writable: true),
                Mount(source: sandbox.plan.folder, target: "/home/operator/lab"),
                Mount(source: laptop, target: OffsiteDisk.inside),
            ],
            environment: [
                "VAULT_CACERT": Self.authority, "HOME": "/home/operator",
                "USER": "operator",
            ])
        if let collections = sandbox.plan.collections {
            root.mounts.append(Mount(source: collections, target: "/collections"))
        }
        if isDrilled, HostFiles.isFolder("\(sandbox.plan.folder)/mine") {
            let empty = "\(sandbox.folder)/mine"
            try SharedPath(empty).makeFolder()
            root.mounts.append(Mount(source: empty, target: "/home/operator/lab/mine"))
        }
        self.root = root
    }

    /// The command line that the host runs to execute a command as the operator, such as an interactive `ssh pi1`.
    func command(_ command: [String]) -> [String] {
        namespace.operatorCommand(root, command)
    }

    /// The operator's SSH configuration: one connection to a machine serves all of a section's commands.
    ///
    /// A login costs an emulated machine 1 to 5 s. A connection to a dead machine is given up after 15 s, and the next
    /// command connects again. The limit is not shorter because ssh also applies it to each reply during a login, and a
    /// machine that is busy recovering is not down.
    private static func sshConfiguration(for machines: [String]) -> String {
        """
        Host \(machines.joined(separator: " "))
            User pi
            IdentityFile \(OperatorSafe.inside)/operator_ed25519
            UserKnownHostsFile \(OperatorSafe.inside)/known_hosts
            StrictHostKeyChecking yes
            BatchMode yes
            ConnectTimeout 20
            ControlMaster auto
            ControlPath /tmp/ssh-%n
            ControlPersist 120
            ServerAliveInterval 5
            ServerAliveCountMax 3

        """
    }
}
