import Machines
import TestSupport
import Testing

@testable import QEMUProvider

/// Marks on the disk tell a power cut from the mere end of a process; tested with a real disk server.
@Suite(.slow) struct DiskMarksTests {
    /// Writes both marks, kills the disk server, and reads them.
    private func reading(
        flushing: Bool = true, afterwards: String? = nil
    ) async throws -> Sentinel.Reading {
        var reading: Sentinel.Reading?
        try await ServedDisk.with { disk in
            var marks = DiskMarks(
                flushedAt: 8192, unflushedAt: 3 << 20 - Sentinel.length, overlay: disk.overlay,
                inside: ServedDisk.inside, namespace: disk.namespace)
            let write = "write -P \(Sentinel.flushedByte) \(marks.flushedAt) \(Sentinel.length)"
            try await disk.act("write -P 1 0 64k", "flush")
            if flushing { try await disk.act(write, "flush") } else { try await disk.act(write) }
            try await marks.writeUnflushed()
            if let afterwards { try await disk.act(afterwards) }
            await disk.cutPower()
            reading = try await marks.read()
        }
        return try #require(reading)
    }

    @Test func cuttingThePowerKeepsWhatWasFlushedAndNothingElse() async throws {
        let reading = try await reading()
        #expect(reading.isOfAPowerCut, "\(reading)")
    }

    @Test func aDiskThatGotEverythingWasNotCutOff() async throws {
        let reading = try await reading(afterwards: "flush")
        #expect(reading.keptFlushed && !reading.lostUnflushed && !reading.isOfAPowerCut, "\(reading)")
    }

    @Test func aDiskThatLostWhatWasFlushedIsNoHonestOne() async throws {
        let reading = try await reading(flushing: false)
        #expect(!reading.keptFlushed && reading.lostUnflushed && !reading.isOfAPowerCut, "\(reading)")
    }

    /// The second mark was never written, so its absence proves nothing.
    @Test func aMachineThatHadEndedByItselfProvesNothing() async throws {
        try await ServedDisk.with { disk in
            let marks = DiskMarks(
                flushedAt: 0, unflushedAt: 3 << 20 - Sentinel.length, overlay: disk.overlay,
                inside: ServedDisk.inside, namespace: disk.namespace)
            await disk.cutPower()
            let error = await #expect(throws: MachineError.self) { try await marks.read() }
            #expect(error?.lastSeen == "the machine had stopped before its power was cut")
        }
    }
}
