import Boundary
import Foundation

/// Removes what sandboxes of dead processes left behind.
package struct Reaper: Sendable {
    /// What one reaping did.
    package struct Report: Sendable {
        /// What is known of each sandbox that was removed: its id and what it was for.
        var removed: [String] = []
        /// How many processes had outlived their sandbox's owner and were killed.
        var killed = 0
        /// What could not be removed, and why.
        package internal(set) var left: [String] = []

        /// A line for a person; nil if there was nothing to do.
        package var message: String? {
            guard !removed.isEmpty || !left.isEmpty else { return nil }
            var parts: [String] = []
            if !removed.isEmpty {
                parts.append("removed \(removed.count) dead sandbox\(removed.count == 1 ? "" : "es")")
                parts[0] += " (\(removed.joined(separator: ", ")))"
            }
            if killed > 0 { parts.append("killed \(killed) processes left in them") }
            parts += left.map { "could not remove \($0)" }
            return parts.joined(separator: "; ")
        }
    }

    private let runs: RunFolders

    /// A reaper for the sandboxes of this host and user.
    package init(runs: RunFolders) { self.runs = runs }

    /// Removes every sandbox whose owner no longer holds its lease; those of living owners are not touched.
    package func reap() async throws -> Report {
        var report = Report()
        for id in runs.sandboxes {
            // If the lock is free, the owner is dead. It is held from here on, so two reapers never work on the same
            // sandbox.
            guard let lease = try FileLock.attempt(runs.leaseFile(of: id), .exclusive) else { continue }
            defer { lease.release() }
            do {
                if exists(runs.folder(of: id)) {
                    let purpose = runs.record(of: id)?.purpose ?? "no lease"
                    report.killed += try await endProcesses(of: id)
                    try await SandboxFolder.remove(runs.folder(of: id))
                    report.removed.append("\(id): \(purpose)")
                }
                lease.remove()
            } catch {
                report.left.append("\(runs.folder(of: id)): \(error)")
            }
        }
        return report
    }

    /// Ends the sandbox's processes and returns how many had to be killed.
    ///
    /// Usually there are none, since they end by themselves when their owner dies.
    private func endProcesses(of id: String) async throws -> Int {
        let ended = "the processes of \(id) have ended"
        let runs = runs
        let id = id
        // An `nsenter` that stopped together with its frozen program reaps that program only once it is continued.
        let stopped = SandboxProcesses.living(in: runs, id: id).map(\.pid)
        for process in stopped + stopped.flatMap(HostProcesses.entrances) {
            Foundation.kill(process, SIGCONT)
        }
        let gone: @Sendable () throws -> Void? = {
            let living = SandboxProcesses.living(in: runs, id: id)
            if living.isEmpty { return () }
            throw MachineError(
                "still alive", lastSeen: living.map { "pid \($0.pid)" }.joined(separator: ", "))
        }
        do {
            try await eventually(ended, within: .seconds(2), gone)
            return 0
        } catch is WaitError {
            let living = SandboxProcesses.living(in: runs, id: id)
            for process in living { process.kill() }
            try await eventually(ended, within: .seconds(10), gone)
            return living.count
        }
    }
}
