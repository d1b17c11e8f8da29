import Boundary
import Synchronization
import TestSupport
import Testing

@testable import Machines

/// The host's disk is never filled here: the watch is only told that it is.
///
/// `Tests/Labs/test_faults.py` tests `image.disk`.
@Suite(.slow) struct DiskWatchTests {
    private final class HostDisk: Sendable {
        let freeMB = Atomic(50_000)
        let readings = Atomic(0)

        @Sendable func read() -> Int? {
            readings.add(1, ordering: .relaxed)
            return freeMB.load(ordering: .relaxed)
        }

        /// Sets the free space, and waits until the watch has read it and has gone on.
        func show(_ free: Int) async throws {
            freeMB.store(free, ordering: .relaxed)
            let before = readings.load(ordering: .relaxed)
            try await eventually("the watch goes on", within: .seconds(60)) {
                self.readings.load(ordering: .relaxed) > before + 2 ? () : nil
            }
        }
    }

    @Test func machinesAreStoppedBeforeTheHostsDiskIsFull() async throws {
        try await TinyLab.with { _, one, two in
            let disk = HostDisk()
            let watch = DiskWatch(of: [one, two], boundMB: 2048, freeMB: disk.read)
            let watching = Task { await watch.run() }
            defer { watching.cancel() }
            try await disk.show(50_000)
            try await disk.show(DiskWatch.reserveMB)
            #expect(await one.isOn && watch.reason == nil)

            try await disk.show(900)
            #expect(await [one.isOn, two.isOn] == [false, false])
            #expect(
                watch.reason?.hasPrefix(
                    "the machines were stopped, because the host's disk was nearly full (900 MiB free)")
                    == true)
        }
    }
}
