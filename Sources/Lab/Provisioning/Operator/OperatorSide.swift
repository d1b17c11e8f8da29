import Boundary
package import DrillManifest
import Foundation
package import Machines
import StrictYAML

/// The operator's side of a sandbox, where plays, probes, faults and the runbook run (docs/reference/profiles.md).
package struct OperatorSide: Sendable {
    let manifest: ProfileManifest
    /// The host's folder in which Ansible finds the guard.
    package let collections: String

    package init(manifest: ProfileManifest, collections: String) {
        self.manifest = manifest
        self.collections = collections
    }

    private static let home = "/home/operator"
    /// The folder with the operator's SSH key and the machines' host keys, inside the secret store.
    package static let ssh = "ssh"

    /// The paths that a runbook step can find on the operator's side; the rest of the root is empty and read-only.
    package static let folders =
        [
            home, OperatorHome.pristine, AnsibleSetup.inside, "/tools", "/safe", "/collections", "/backups",
            "/base",
        ]
        + ["/usr", "/bin", "/sbin", "/lib", "/dev", "/proc", "/tmp", "/run", "/var/tmp"]
        + ["/etc/hosts", "/etc/passwd", "/etc/group", "/etc/drill-sandbox", "/etc/ssl"]

    package var ansible: AnsibleSetup { AnsibleSetup(manifest) }

    /// The variables of every command.
    package var environment: [String: String] {
        var values = ansible.environment(lab: "\(Self.home)/lab")
        values.merge(LeaveOut(of: manifest).environment(home: Self.home)) { $1 }
        // Use the sandbox's inventory by default, because the one that `ansible.cfg` names is production's.
        let first = manifest.provision.lazy.compactMap {
            try? $0.anyMapping()["ansible"]?.anyMapping()["inventory"]
        }.first
        values["ANSIBLE_INVENTORY"] = (try? first?.string()).map { "\(Self.home)/lab/\($0)" }
        if let authority = manifest.operatorSide.authority {
            for name in [
                "SSL_CERT_FILE", "CURL_CA_BUNDLE", "GIT_SSL_CAINFO", "VAULT_CACERT", "PGSSLROOTCERT",
            ] {
                values[name] = authority
            }
        }
        return values.merging(manifest.operatorSide.environment) { $1 }
    }

    /// Lays out the operator's home, which the next command finds as the last one left it.
    package func testbed(in sandbox: Sandbox, slowdown: Int, isDrilled: Bool = true) throws -> Testbed {
        let home = "\(sandbox.folder)/operator"
        for folder in [home, "\(home)/.ssh", "\(home)/lab"] { try SharedPath(folder).makeFolder() }
        let configuration = SharedPath("\(home)/.ssh/config")
        if try !configuration.exists() {
            try configuration.replace(with: Array(sshConfiguration(slowdown: slowdown).utf8))
        }
        let isCopied = manifest.files.tree != nil
        var mounts = [
            Mount(source: sandbox.tools, target: "/tools"),
            Mount(source: sandbox.safe, target: "/safe", writable: true),
            Mount(source: collections, target: "/collections"),
            // Mount the sandbox's own files: while a change is applied to its base's lab, the manifest's folder differs.
            isCopied
                ? Mount(source: sandbox.plan.folder, target: OperatorHome.pristine)
                : Mount(source: manifest.files.folder, target: "\(Self.home)/lab"),
        ]
        if ansible.hasDownloads, let installed = try ansible.mount(from: .standard()) {
            mounts.append(installed)
        }
        // No commit has the files of `mine`, so nobody could repeat a drill that used them.
        if isDrilled, !isCopied, HostFiles.isFolder("\(manifest.files.folder)/mine") {
            try SharedPath("\(sandbox.folder)/mine").makeFolder()
            mounts.append(Mount(source: "\(sandbox.folder)/mine", target: "\(Self.home)/lab/mine"))
        }
        var root = OperatorRoot(home: home, mounts: mounts, environment: environment)
        try OperatorPrograms.add(to: &root, in: sandbox)
        root.environment["SANDBOX_PLAYS"] = try TypedPlays(of: manifest)?.json
        if manifest.downloads?.forDrills != nil || !manifest.buckets.isEmpty || manifest.base != nil {
            PublicAuthorities(sandbox: sandbox.folder).add(to: &root)
        }
        return Testbed(
            sandbox: sandbox, root: root,
            workingFolder: "\(Self.home)/lab", slowdown: slowdown)
    }

    /// Makes the operator's SSH key, and exchanges keys with every machine.
    package func introduceAll(in testbed: Testbed) async throws {
        try await testbed.output(of: [
            "sh", "-ec",
            #"mkdir "$0"; : >"$0/known_hosts"; ssh-keygen -q -t ed25519 -N '' -C operator -f "$0/id_ed25519""#,
            "/safe/\(Self.ssh)",
        ])
        try await testbed.sandbox.everyMachine { try await introduce($0, in: testbed) }
    }

    /// Gives the manifest's users on a machine the operator's key, and notes its host key.
    ///
    /// Both go through the provider's own channel and not the network, so that no key is trusted on first use.
    package func introduce(_ machine: any Machine, in testbed: Testbed) async throws {
        let folder = "\(testbed.sandbox.safe)/\(Self.ssh)"
        let script = String(decoding: PackageResources.introduce_sh, as: UTF8.self)
        let key = try SharedPath("\(folder)/id_ed25519.pub").text()
        // Retry, because a machine answers its provider early in the boot, before systemd has started much.
        let hostKey = try await eventually(
            "\(machine.name) accepts the operator's SSH key", within: .seconds(60) * testbed.slowdown,
            every: .milliseconds(200)
        ) {
            try await testbed.output(
                of: ["sh", "-ec", script, "sh"] + manifest.image.users,
                on: machine.name, input: key,
                timeout: .seconds(60))
        }
        let aliases = manifest.machines.first { $0.name == machine.name }?.aliases ?? []
        let names = ([machine.name, machine.spec.address] + aliases).joined(separator: ",")
        try KnownHosts(in: folder).learn("\(names) \(hostKey)", of: machine.name)
        try await (testbed.sandbox.service as? SandboxNetwork)?.buckets?.introduce(
            to: machine.name, in: testbed)
    }

    /// One connection to a machine serves all commands of a section; one to a dead machine is given up soon.
    ///
    /// Probes connect often, so a cheaper key exchange than OpenSSH's first choice is preferred.
    private func sshConfiguration(slowdown: Int) -> String {
        """
        Host *
            User \(manifest.image.user)
            IdentityFile /safe/\(Self.ssh)/id_ed25519
            UserKnownHostsFile /safe/\(Self.ssh)/known_hosts
            StrictHostKeyChecking yes
            BatchMode yes
            KexAlgorithms ^curve25519-sha256
            ConnectTimeout \(10 * slowdown)
            ControlMaster auto
            ControlPath /tmp/ssh-%C
            ControlPersist 120
            ServerAliveInterval \(3 * slowdown)
            ServerAliveCountMax 3

        """
    }
}
