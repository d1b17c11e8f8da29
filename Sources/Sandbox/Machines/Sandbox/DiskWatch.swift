import Synchronization

/// Stops the machines of a sandbox before they fill the host's disk.
///
/// An ordinary user can set no quota. So the free space is read ten times a second, which costs nothing, and the
/// machines are measured only when some of it has gone.
package final class DiskWatch: Sendable {
    /// The free space that is kept for the host, in mebibytes.
    static let reserveMB = 1024

    private let machines: [any Machine]
    private let boundMB: Int
    private let freeMB: @Sendable () -> Int?
    private let firstReason = Mutex<String?>(nil)

    /// Describes a watch; `boundMB` is what each machine without a disk of its own may write.
    init(of machines: [any Machine], boundMB: Int, freeMB: @escaping @Sendable () -> Int?) {
        self.machines = machines
        self.boundMB = boundMB
        self.freeMB = freeMB
    }

    /// Why a machine was stopped, and what to do next; nil if none was.
    package var reason: String? { firstReason.withLock(\.self) }

    /// Watches until its task is cancelled.
    func run() async {
        guard let free = freeMB() else { return }
        // Side by side, since a measurement may take seconds.
        async let bound: Void = keepBound(from: free)
        // A host that is already short of space may still run a small lab, so the reserve is at most half of what is free.
        await keepReserve(of: min(Self.reserveMB, free / 2))
        await bound
    }

    /// Stops all machines if free space falls below `reserve`, since a deleted but open file cannot be traced to one.
    private func keepReserve(of reserve: Int) async {
        while let free = await nextReading() {
            guard free < reserve else { continue }
            var running: [any Machine] = []
            for machine in machines where await machine.isOn { running.append(machine) }
            guard !running.isEmpty else { continue }
            note(
                "the machines were stopped, because the host's disk was nearly full (\(free) MiB "
                    + "free); next: check whether one of them keeps writing, or free some space "
                    + "(\(Disk.makeRoom))")
            await withDiscardingTaskGroup { group in
                for machine in running { group.addTask { try? await machine.cutPower() } }
            }
        }
    }

    private func keepBound(from first: Int) async {
        let measurable = machines.compactMap { $0 as? any SharedKernelMachine }
        guard !measurable.isEmpty else { return }
        var last = first
        var taken = 0
        while let free = await nextReading() {
            // Count only decreases: space that others free meanwhile must not hide what the machines write.
            taken += max(0, last - free)
            last = free
            guard taken >= boundMB / 16 else { continue }
            taken = 0
            for machine in measurable {
                guard let written = try? await machine.writtenMB(), written > boundMB else { continue }
                // Skip a machine that was shut down cleanly: it is being saved as a checkpoint, and its files must stay.
                guard await machine.isOn || reason != nil else { continue }
                note(
                    "\(machine.name) was stopped, because it wrote \(written) MiB and `image.disk` is \(boundMB) MiB; "
                        + "next: use `disk.fill` for a full disk, or raise `image.disk`")
                try? await machine.destroy()
            }
        }
    }

    /// Waits 100 ms and reads the free space; nil once the watch is cancelled.
    private func nextReading() async -> Int? {
        while (try? await Task.sleep(for: .milliseconds(100))) != nil {
            if let free = freeMB() { return free }
        }
        return nil
    }

    private func note(_ reason: String) { firstReason.withLock { $0 = $0 ?? reason } }
}

extension Sandbox {
    /// The error that the sandbox ends with: the given one, unless the host's disk or a machine's memory explains it.
    func explaining(_ error: any Error) -> any Error {
        guard let reason = diskWatch.reason ?? memoryShortages.first, !(error is CancellationError) else {
            return Disk.explaining(error, at: folder)
        }
        return MachineError(reason, lastSeen: "\(error)")
    }
}
