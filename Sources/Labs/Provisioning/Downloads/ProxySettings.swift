import Boundary
import DrillEngine
import DrillManifest
import Machines

/// What makes programs on the machines and on the operator's side use the download proxy, in a lab without a resolver.
struct ProxySettings {
    /// The variables that curl, pip, Ansible's modules, Helm, Docker and containerd read.
    let environment: [String: String]

    private static let url = "http://\(DownloadRelay.proxyAddress)"
    /// Services that pull images, and do not inherit variables from the process that starts them.
    private static let units = ["containerd", "docker", "k3s", "k3s-agent"].map { "\($0).service" }
    private static let variablesFile = "/etc/drill-downloads.env"

    init(plan: LabPlan) {
        // List each address besides the subnet, because Python does not understand networks in `no_proxy`.
        let lab = Set(plan.hosts.keys).union(plan.hosts.values).sorted() + ["\(LabPlan.subnet).0/24"]
        let kubernetes = [".svc", ".cluster.local", "10.42.0.0/16", "10.43.0.0/16"]
        let direct = (["localhost", "127.0.0.1", "::1"] + lab + kubernetes).joined(separator: ",")
        let variables = ["http_proxy": Self.url, "https_proxy": Self.url, "no_proxy": direct]
        environment = variables.merging(variables.map { ($0.uppercased(), $1) }) { $1 }
    }

    /// The files to write on each machine, by path; no package or play uses these paths.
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
    func apply(to testbed: Testbed) async throws -> Testbed {
        let script = #"""
            umask 022
            while [ $# -gt 0 ]; do mkdir -p "${1%/*}"; printf '%s\n' "$2" >"$1"; shift 2; done
            chmod 440 /etc/sudoers.d/drill-downloads
            systemctl daemon-reload
            for unit in ssh.service \#(Self.units.joined(separator: " ")); do
                [ "$(systemctl show --value --property LoadState "$unit")" != loaded ] || systemctl try-restart "$unit"
            done
            """#
        let arguments = files.flatMap { [$0, $1] }
        try await testbed.sandbox.everyMachine { machine in
            try await run(script, arguments, on: machine.name, in: testbed)
        }
        return testbed.with { $0.environment.merge(environment) { $1 } }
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
                ! grep -qsF \#(DownloadRelay.proxyAddress) "$kept" || sed -Ei '/^(https?|no)_proxy=/Id' "$kept"
            done
            systemctl daemon-reload
            grep -rlsF \#(DownloadRelay.proxyAddress) /etc || true
            """#
        let paths = Array(files.keys)
        let left = try await testbed.sandbox.askEveryMachine { machine in
            try await run(script, paths, on: machine.name, in: testbed)
        }
        return left.flatMap { machine, paths in paths.split(separator: "\n").map { "\(machine):\($0)" } }
            .sorted()
    }

    @discardableResult
    private func run(_ script: String, _ arguments: [String], on machine: String, in testbed: Testbed)
        async throws -> String
    {
        let output = try await testbed.run(
            ["sh", "-ec", script, "sh"] + arguments, on: machine, timeout: .seconds(120))
        guard output.exit == 0 else {
            throw DrillError(
                "the proxy settings of \(machine) could not be changed", lastSeen: output.lastLine)
        }
        return output.stdout
    }
}
