import Boundary
import DrillEngine
import DrillManifest
import Machines

/// What makes programs on the machines and on the operator's side use the download proxy.
struct ProxySettings {
    /// The variables that curl, pip, Ansible's modules, Helm, Docker and containerd read.
    let environment: [String: String]

    private static let url = "http://\(DownloadProxy.address)"
    /// Services that pull images, and get no variables from whoever starts them.
    private static let units = ["containerd", "docker", "k3s", "k3s-agent"].map { "\($0).service" }
    private static let variablesFile = "/etc/drill-downloads.env"

    /// Those of Debian's sources that the proxy lets through, for a machine that has an index of its own.
    private static let sourcesFile = "/etc/apt/sources.list.d/drill-downloads.list"
    /// The hosts that may be reached, as one regular expression.
    private let allowed: String

    init(plan: LabPlan, sources: [ProfileManifest.DownloadsEntry.Source] = []) {
        allowed = sources.map { ProfileManifest.DownloadsEntry.expression(for: $0.host) }.joined(
            separator: "|")
        // Addresses are also named one by one, because Python reads no networks here.
        let lab = Set(plan.hosts.keys).union(plan.hosts.values).sorted() + ["\(LabPlan.subnet).0/24"]
        let kubernetes = [".svc", ".cluster.local", "10.42.0.0/16", "10.43.0.0/16"]
        let direct = (["localhost", "127.0.0.1", "::1"] + lab + kubernetes).joined(separator: ",")
        let variables = ["http_proxy": Self.url, "https_proxy": Self.url, "no_proxy": direct]
        environment = variables.merging(variables.map { ($0.uppercased(), $1) }) { $1 }
    }

    /// The files of a machine, by path; none of them is one that a package or a play has.
    private var files: [String: String] {
        let assignments = environment.map { "\($0)=\($1)" }.sorted()
        var files = [
            Self.variablesFile: assignments.joined(separator: "\n"),
            // The machines' sshd and sudo do not go through PAM, which would read /etc/environment.
            "/etc/ssh/sshd_config.d/drill-downloads.conf": "SetEnv \(assignments.joined(separator: " "))",
            "/etc/sudoers.d/drill-downloads": "Defaults env_file=\(Self.variablesFile)",
            "/etc/apt/apt.conf.d/00drill-downloads":
                #"Acquire::http::Proxy "\#(Self.url)"; Acquire::https::Proxy "\#(Self.url)";"#,
        ]
        for unit in Self.units {
            files["/etc/systemd/system/\(unit).d/drill-downloads.conf"] =
                "[Service]\nEnvironmentFile=\(Self.variablesFile)"
        }
        return files
    }

    /// Sets the machines up, and returns an operator's side that is set up too.
    ///
    /// - Parameter folder: A new folder of the host, for the operator's certificate authorities.
    func apply(to testbed: Testbed, folder: String) async throws -> Testbed {
        let script = #"""
            umask 022
            while [ $# -gt 0 ]; do mkdir -p "${1%/*}"; printf '%s\n' "$2" >"$1"; shift 2; done
            chmod 440 /etc/sudoers.d/drill-downloads
            systemctl daemon-reload
            for unit in ssh.service \#(Self.units.joined(separator: " ")); do
                [ "$(systemctl show --value --property LoadState "$unit")" != loaded ] || systemctl try-restart "$unit"
            done
            [ -f \#(DebianImage.mirrorList) ] || exit 0
            while read -r source; do
                host=${source#*://}
                ! echo "${host%%[:/ ]*}" | grep -qxE "$0" || echo "$source"
            done <\#(DebianImage.mirrorList) >\#(Self.sourcesFile)
            # A server has its mirror's lists before the first play. If they cannot be had, that play will say why.
            [ ! -s \#(Self.sourcesFile) ] || timeout 100 apt-get update || true
            """#
        let arguments = files.flatMap { [$0, $1] }
        try await testbed.sandbox.everyMachine { machine in
            try await run(script, arguments, on: machine.name, in: testbed)
        }
        try await Self.collectAuthorities(in: folder)
        var root = testbed.root
        root.mounts.append(Mount(source: folder, target: "/etc/ssl/certs"))
        root.environment.merge(environment) { $1 }
        // With `operator.ca`, pip would trust the lab's authority alone.
        root.environment.merge(["PIP_CERT": "/etc/ssl/certs/ca-certificates.crt"]) { own, _ in own }
        return Testbed(
            sandbox: testbed.sandbox, root: root, workingFolder: testbed.workingFolder,
            slowdown: testbed.slowdown)
    }

    /// Takes the settings off the machines; running services keep their variables until the shutdown that follows.
    ///
    /// - Returns: The files in `/etc` into which plays have copied the proxy's address, as `machine:path`.
    func remove(from testbed: Testbed) async throws -> [String] {
        let script = #"""
            for file; do rm -f "$file"; done
            for unit in \#(Self.units.joined(separator: " ")); do
                rmdir "/etc/systemd/system/$unit.d" 2>/dev/null || true
                # The installer of k3s keeps the variables that it was run with.
                kept=/etc/systemd/system/$unit.env
                ! grep -qsF \#(DownloadProxy.address) "$kept" || sed -Ei '/^(https?|no)_proxy=/Id' "$kept"
            done
            systemctl daemon-reload
            grep -rlsF \#(DownloadProxy.address) /etc || true
            """#
        let paths = files.keys + [Self.sourcesFile]
        let left = try await testbed.sandbox.askEveryMachine { machine in
            try await run(script, paths, on: machine.name, in: testbed)
        }
        return left.flatMap { machine, paths in paths.split(separator: "\n").map { "\(machine):\($0)" } }
            .sorted()
    }

    /// Runs a script, whose `$0` is ``allowed``.
    @discardableResult
    private func run(_ script: String, _ arguments: [String], on machine: String, in testbed: Testbed)
        async throws -> String
    {
        let output = try await testbed.run(
            ["sh", "-ec", script, allowed] + arguments, on: machine, timeout: .seconds(120))
        guard output.exit == 0 else {
            throw DrillError(
                "the proxy settings of \(machine) could not be changed", lastSeen: output.lastLine)
        }
        return output.stdout
    }

    /// Mozilla's public authorities; the host's own store may also have production's.
    private static func collectAuthorities(in folder: String) async throws {
        try HostFiles.makePrivateFolder(folder)
        let script = #"""
            cd "$0"
            cp /usr/share/ca-certificates/mozilla/*.crt .
            openssl rehash .
            awk 1 /usr/share/ca-certificates/mozilla/*.crt >ca-certificates.crt
            """#
        let result = try await HostCommand.run(["sh", "-ec", script, folder], deadline: .seconds(60))
        guard result.succeeded else {
            throw DrillError(
                "the public certificate authorities could not be collected", lastSeen: result.lastWords,
                next: "\(HostRequirements.sudo)apt-get install ca-certificates openssl")
        }
    }
}
