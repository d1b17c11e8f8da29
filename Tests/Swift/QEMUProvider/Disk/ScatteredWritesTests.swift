import Boundary
import Foundation
import Machines
import TestSupport
import Testing

@testable import QEMUProvider

/// A disk that has written some of its cache when the power ends, with a real disk server and a real overlay.
@Suite(.slow) struct ScatteredWritesTests {
    /// An overlay of eight blocks, flushed as `old`, of which the first six are then written as `new` and not flushed.
    private func unflushed(_ body: (ScatteredWrites, SharedPath) async throws -> Void) async throws {
        try await ServedDisk.with { disk in
            try await disk.act("write -P 1 0 32k", "flush")
            try await disk.act("write -P 2 0 24k")
            let writes = try await ScatteredWrites(
                overlay: disk.overlay, inside: ServedDisk.inside, namespace: disk.namespace)
            await disk.cutPower()
            try await body(writes, disk.overlay)
        }
    }

    /// The first byte of each of the eight blocks, as a guest would read them.
    private func blocks(of disk: SharedPath) async throws -> [UInt8] {
        let raw = "\(disk).raw"
        let child = try Child(["qemu-img", "convert", "-f", "qcow2", "-O", "raw", "\(disk)", raw])
        #expect(await child.line().isEmpty)
        let bytes = try Data(contentsOf: URL(filePath: raw))
        return stride(from: 0, to: 32 << 10, by: 4096).map { bytes[$0] }
    }

    @Test func eachUnflushedBlockIsOldOrNewAndNothingElse() async throws {
        try await unflushed { writes, disk in
            #expect(try await blocks(of: disk) == [1, 1, 1, 1, 1, 1, 1, 1])
            let before = try writes.kept(on: disk)
            #expect(before.kept == 0 && before.of == 6)
            try writes.scatter(seed: 7, onto: disk)
            let count = try writes.kept(on: disk)
            #expect(count.kept == 3)
            let found = try await blocks(of: disk)
            #expect(found.count(where: { $0 == 2 }) == count.kept)
            #expect(found[6...].allSatisfy { $0 == 1 })
        }
    }

    @Test func theSameSeedChoosesTheSame() async throws {
        var found: [[UInt8]] = []
        for seed: UInt64 in [7, 7, 8] {
            try await unflushed { writes, disk in
                try writes.scatter(seed: seed, onto: disk)
                found.append(try await blocks(of: disk))
            }
        }
        #expect(found[0] == found[1])
        #expect(found[0] != found[2])
    }
}
