/// The ways into a namespace: as the operator, as its root, and as the supervisor of its container machines.
extension Namespace {
    /// The host's argument list that runs a command in the operator's private root, in this namespace's network.
    ///
    /// It must be started with no descriptor but 0–2 open, e.g. by swift-subprocess.
    package func operatorCommand(_ root: OperatorRoot, _ command: [String]) -> [String] {
        // No `-m`, because the sources of the operator's mounts are on the host. `--mount-proc` gives bwrap a /proc
        // with the sandbox's processes, for two reasons: bwrap looks up its child there by pid, and the kernel lets a
        // nested namespace mount a /proc only if it already sees one that nothing covers.
        layout.wall.starting(
            enter(["-U", "-n", "-p", "-u"], of: processID)
                + layout.wall.with(.processes, [Bubblewrap.unshare, "--mount-proc", "--"] + Self.readOnly)
                + [Bubblewrap.path]
                + Bubblewrap.operatorRoot(root, etc: etc, wall: layout.wall) + command)
    }

    /// Makes the host's `/usr` and `/dev` read-only before bwrap starts.
    ///
    /// The operator can reach the host's bwrap through `/proc/1/exe`, and the devices are the host's too. When the
    /// harness runs as the host's root, the operator could otherwise change their modes.
    ///
    /// `--rbind -o ro` would also clear the mount's other flags, such as the `nosuid` that systemd gives `/dev`, and a user
    /// namespace may not do that. A remount keeps them.
    static let readOnly = [
        "/bin/sh", "-euc",
        #"for at in /usr /dev; do mount -n --rbind $at $at; mount -n -o remount,bind,ro $at; done; exec "$0" "$@""#,
    ]

    /// The host's argument list that runs a command as the sandbox's root user, in the nested namespaces for commands.
    func entering(_ command: [String]) -> [String] {
        enter(
            ["-U", "-n", "-m", "-i", "-p", "-u"], of: lifeline.place,
            // Root inside may change its network, but not what is mounted, so it loses CAP_SYS_ADMIN. It loses
            // CAP_SYS_PTRACE too, or it could trace processes that still have both: the place's first process, and
            // `nsenter` on its way in, whose program is a file of the host.
            dropping: layout.wall.with(
                .privileges,
                ["--bounding-set", "-sys_admin,-sys_ptrace", "--inh-caps", "-sys_admin,-sys_ptrace"])
        ) + command
    }

    /// The host's argument list that runs a command with which the harness manages container machines.
    ///
    /// The command is root for the machines' ids and the sandbox's network, and ends with the sandbox. It sees the host's
    /// files, and nobody inside sees it.
    func supervising(_ command: [String]) -> [String] {
        [
            Bubblewrap.nsenter, "--preserve-credentials", "-t", String(processID), "-n",
            "--pid=/proc/\(lifeline.outerProcess)/ns/pid",
            "--user=/proc/\(lifeline.outerProcess)/ns/user", "--", Bubblewrap.setpriv, "--pdeathsig", "KILL",
            "--",
            Bubblewrap.keyless, "--machine",
        ] + command
    }

    private func enter(
        _ namespaces: [String], of target: Int32, dropping privileges: [String] = []
    ) -> [String] {
        // When the `nsenter` that the harness sees is killed, the parent-death signal kills the program behind it. If
        // the first process has ended and its pid now belongs to a process of the host, `-U` fails, because no process
        // can re-enter its own user namespace. So a command never runs outside by mistake.
        let shared: [(WallRule, String)] = [
            (.privileges, "-U"), (.network, "-n"), (.processes, "-p"), (.ipc, "-i"),
        ]
        let entered = namespaces.filter { flag in
            shared.allSatisfy { $0.1 != flag || layout.wall.has($0.0) }
        }
        return layout.wall.with(.keys, [Bubblewrap.keyless])
            + [Bubblewrap.nsenter, "--preserve-credentials", "-t", String(target)] + entered
            + ["--", Bubblewrap.setpriv, "--pdeathsig", "KILL"] + privileges + ["--"]
    }
}
