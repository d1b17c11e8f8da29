import Subprocess

#if canImport(Glibc)
    import Glibc
#else
    import Darwin
#endif

/// The pipe that keeps a namespace alive, and the task that holds it.
final class Lifeline: Sendable {
    /// The host's pid of the namespace's first process.
    let firstProcess: Int32
    /// The host's pid of the first process in the nested namespaces where commands run.
    let place: Int32
    /// The host's pid of bwrap, which stays outside the sandbox's namespaces and ends with them.
    let outerProcess: Int32
    let ending: Ending
    /// Makes the first process end.
    private let letGo: @Sendable () async -> Void

    init(
        firstProcess: Int32, place: Int32, outerProcess: Int32, ending: Ending,
        letGo: @escaping @Sendable () async -> Void
    ) {
        self.firstProcess = firstProcess
        self.place = place
        self.outerProcess = outerProcess
        self.ending = ending
        self.letGo = letGo
    }

    /// The first process's script: it runs the startup script, with its output in the log, then makes nested namespaces.
    ///
    /// Commands run in these nested mount and PID namespaces, called `place` here. In them, `cat` reads the lifeline. When
    /// `cat` ends, the first process exits, and everything inside ends with it.
    ///
    /// They are separate because bwrap's outer process keeps the host's root. Whoever could see the operator's bwrap could
    /// reach the host's files through `/proc/PID/root`. Their own `/proc` is read-only: when the harness runs as the host's
    /// root, root inside could otherwise write the host's kernel settings.
    private static func firstProcess(_ wall: Wall) -> String {
        let place = [
            Bubblewrap.unshare, "--mount", "--pid", "--fork", "--kill-child", "--", "/bin/sh", "-euc",
        ]
        let words = wall.with(
            .processes, [place.joined(separator: " ") + " '\(ownFiles(wall)); \(held)' <&0; exit"],
            else: [held])
        return #"/bin/sh -eu -c "$1" >&2 </dev/null || exit 1; "# + words.joined()
    }

    /// Shell commands that give the nested namespaces their own `/proc`, and make the host's devices read-only there.
    private static func ownFiles(_ wall: Wall) -> String {
        // Forbid new cgroup namespaces: from one, anybody inside could mount the harness's cgroup and kill its processes.
        // This needs a user namespace, or it would change the host's own setting.
        let limit = wall.with(.privileges, ["echo 0 >/tmp/proc/sys/user/max_cgroup_namespaces"])
        // Without a root file system of its own, the sandbox has no separate mounts for these devices.
        let devices = wall.with(
            .root, ["null", "zero", "full", "random", "urandom", "tty", "net/tun", "kvm"])
        // The old /proc is unmounted only after the new one is mounted, because the kernel allows a new /proc only
        // where another is visible.
        let words =
            ["mkdir /tmp/proc; mount -n -t proc -o nosuid,nodev,noexec proc /tmp/proc"] + limit + [
                "mount -n -o remount,bind,ro,nosuid,nodev,noexec /tmp/proc; umount -n -R /proc",
                "mount -n --move /tmp/proc /proc; rmdir /tmp/proc",
                "for device in \(devices.joined(separator: " "))",
                "do [ ! -e /dev/$device ] || mount -n -o remount,bind,ro /dev/$device; done",
            ]
        return words.joined(separator: "; ")
    }

    /// Reports that everything is ready, then holds the lifeline.
    ///
    /// `cat` would not reap orphaned processes. With SIGCHLD ignored, the kernel does.
    private static let held = "echo ready; exec env --ignore-signal=CHLD cat >/dev/null"

    /// Starts the first process and waits until its startup script has succeeded.
    static func start(_ layout: NamespaceLayout, etc: MadeEtc, deadline: Duration) async throws -> Lifeline {
        let log = layout.statusFolder + "/namespace.log"
        let descriptor = try HostFiles.openLog(log)
        let command =
            surroundings(layout) + layout.wall.with(.keys, [Bubblewrap.keyless])
            + ["/bin/sh", "-c", #"exec "$0" --json-status-fd 3 "$@" 3>&1"#, Bubblewrap.path]
            + Bubblewrap.sandbox(layout, etc: etc) + [
                "/bin/sh", "-c", firstProcess(layout.wall), layout.id, layout.startup,
            ]
        let ending = Ending()
        let (openings, opening) = AsyncStream<(Int32, Int32, StandardInputWriter)>.makeStream()
        // The lifeline has a task of its own, because it must outlive the task that opens it: cancelling that one must
        // not end a sandbox that others use.
        let life = Task {
            defer { opening.finish() }
            do {
                let result = try await Subprocess.run(
                    HostCommand.configuration(command, [:], grace: .zero, wall: layout.wall),
                    input: .inputWriter, output: .sequence,
                    error: .fileDescriptor(descriptor, closeAfterSpawningProcess: true)
                ) { execution in
                    var said = ""
                    for try await buffer in execution.standardOutput {
                        said += buffer.withUnsafeBytes { String(decoding: $0, as: UTF8.self) }
                        guard said.hasSuffix("ready\n"), let pid = childPID(in: said) else { continue }
                        opening.yield((execution.processIdentifier.value, pid, execution.standardInputWriter))
                    }
                }
                ending.end(result.terminationStatus.shellStatus)
            } catch {
                ending.end(127)
            }
        }
        let opened = try? await withDeadline(deadline) {
            for await opened in openings { return opened }
            throw CancellationError()
        }
        guard let (started, reported, writer) = opened ?? nil,
            let (outerProcess, firstProcess) = processIDs(started: started, reported: reported, layout),
            let place = placeID(under: firstProcess, layout.wall)
        else {
            let isLate = ending.status == nil
            life.cancel()
            await life.value
            try Task.checkCancellation()
            throw HostRequirements.explain(
                layout.id, log: HostFiles.text(log) ?? "", late: isLate ? deadline : nil)
        }
        return Lifeline(firstProcess: firstProcess, place: place, outerProcess: outerProcess, ending: ending)
        {
            try? await writer.finish()
        }
    }

    /// The command prefix that makes user and PID namespaces around the sandbox's, if it is to have container machines.
    ///
    /// Machines live there, beside the sandbox. bwrap is the first process, so they end when the sandbox does.
    private static func surroundings(_ layout: NamespaceLayout) -> [String] {
        guard let ids = layout.machineIDs else { return [] }
        return ids.asRoot + [Bubblewrap.unshare, "--pid", "--fork", "--kill-child", "--mount-proc", "--"]
    }

    /// The host's pids of bwrap and its child; within ``surroundings(_:)``, bwrap reports a pid that is not the host's.
    private static func processIDs(
        started: Int32, reported: Int32, _ layout: NamespaceLayout
    ) -> (outer: Int32, first: Int32)? {
        guard layout.machineIDs != nil else { return (started, reported) }
        guard let outer = HostProcesses.children(of: started).first,
            let first = HostProcesses.children(of: outer).first
        else { return nil }
        return (outer, first)
    }

    /// Finds the first process of the nested namespaces: the child of the `unshare` that made them.
    ///
    /// The sandbox's first process may have other children too, which the startup script left.
    private static func placeID(under firstProcess: Int32, _ wall: Wall) -> Int32? {
        guard wall.has(.processes) else { return firstProcess }
        return HostProcesses.children(of: firstProcess).first { HostProcesses.program(of: $0) == "unshare" }
            .flatMap { HostProcesses.children(of: $0).first }
    }

    /// Ends the namespace and waits until everything in it is gone; false when something is left after 20 seconds.
    ///
    /// - Parameter thaw: Continues each stopped `nsenter`: while stopped, it does not reap what the kernel kills.
    func cut(thaw: () -> Void) async -> Bool {
        await Task { await letGo() }.value
        for _ in 0..<10 {
            // Done in every round, because a stopped `nsenter` stops once more before it reaps.
            thaw()
            if await ending.wait(atMost: .seconds(1)) { return true }
        }
        kill(firstProcess, SIGKILL)
        thaw()
        return await ending.wait(atMost: .seconds(10))
    }

    /// Ends the namespace without waiting.
    func drop() { Task { [letGo] in await letGo() } }

    private static func childPID(in status: String) -> Int32? {
        guard let range = status.firstRange(of: #""child-pid": "#) else { return nil }
        return Int32(status[range.upperBound...].prefix(while: \.isNumber))
    }
}
