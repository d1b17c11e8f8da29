import Boundary
import Machines

/// The volume's bitrot detection: each machine signs a file some time after the file was last closed.
///
/// GlusterFS 10.3 does so after `signing-time` (5 s here), but only if the brick tells its signer about closed files.
/// That fails because of a race when the signer connects. The brick connects back in `changelog_ev_connector`
/// (xlators/features/changelog/src/changelog-ev-handle.c) and then puts the signer on its list of waiting clients, even
/// if its event thread has already moved the signer to the list of clients that get events. The signer then gets no
/// events until it connects again.
///
/// In a lab, only 3 of 12 restarts of the signer led to signatures. The race is much rarer when the connecting thread
/// runs before the brick's other threads (`SCHED_FIFO`). Files are therefore signed before a checkpoint is taken;
/// drills do not wait for signatures, and the runbook does not rely on them.
struct BitrotDetection {
    private let sandbox: Sandbox

    init(in sandbox: Sandbox) { self.sandbox = sandbox }

    /// Writes the standing files, restarts the signers, and waits until every machine has signed these files.
    ///
    /// Nobody writes to the standing files afterwards. If a machine does not sign them, `progress` gets a note, and the
    /// checkpoint is taken all the same: only drills of a signed file need signatures, and they report "unproven".
    ///
    /// - Throws: an error if the volume does not become whole, takes no file or does not start, or if a brick has no
    ///   connecting thread.
    func signsStandingFiles(progress: BringUp) async throws {
        let write = """
            cd /srv/shared/uploads
            for number in 1 2 3; do
              file=\(Volume.standing)$number
              [ -e "$file" ] || head -c 3000 /dev/urandom | base64 >"$file"
              chown canary:canary "$file"
            done
            """
        let volume = Volume(in: sandbox)
        _ = try await volume.becomesWhole(within: .seconds(180))
        let first = try sandbox.machine(sandbox.plan.machines[0].name)
        try await first.mustRun(["sh", "-ec", write], failing: "no file can be written to the volume")
        for attempt in 1...Self.attempts {
            try await callAgain(from: first)
            do {
                try await eventually(
                    "every machine has signed the seeded files", within: .seconds(45), every: .seconds(3)
                ) {
                    let unsigned = try await unsigned()
                    guard unsigned.isEmpty else {
                        throw NotYet("\(unsigned.joined(separator: ", ")) has not")
                    }
                }
                progress.note("bitrot detection: every machine has signed the seeded files")
                break
            } catch let error as WaitError {
                let next =
                    attempt < Self.attempts
                    ? "the bricks have reconnected to their signers"
                    : "drills of a signed file will be unproven"
                progress.note("bitrot detection: \(error.description); \(next)")
            }
        }
        _ = try await volume.becomesWhole(within: .seconds(180))
    }

    /// How often the signers are restarted at most, because the race can happen even with `SCHED_FIFO`.
    private static let attempts = 4

    /// Makes every brick connect to its signer again.
    ///
    /// `volume start force` on a running volume restarts the signers on all machines and leaves the bricks alone.
    private func callAgain(from first: any Machine) async throws {
        for machine in sandbox.machines.values {
            try await machine.mustRun(
                ["sh", "-ec", Self.connectFirst], failing: "its brick has no thread that connects")
        }
        try await first.mustRun(
            ["gluster", "--mode=script", "volume", "start", Volume.name, "force"], deadline: .seconds(120),
            failing: "the volume does not start")
    }

    /// Gives the brick's connecting thread priority over its other threads.
    private static let connectFirst = """
        thread=$(grep -l clogecon /proc/$(pgrep -x glusterfsd)/task/*/comm | cut -d/ -f5)
        chrt --fifo --pid 1 "$thread"
        """

    /// The machines that have not signed all standing files yet.
    private func unsigned() async throws -> [String] {
        let files = (1...3).map { "\(Volume.standing)\($0)" }.joined(separator: " ")
        let look = "cd \(Volume.brick) && getfattr -n trusted.bit-rot.signature \(files)"
        var unsigned: [String] = []
        for machine in sandbox.machines.values where try await machine.run("sh", "-c", look).exit != 0 {
            unsigned.append(machine.name)
        }
        return unsigned.sorted()
    }
}
