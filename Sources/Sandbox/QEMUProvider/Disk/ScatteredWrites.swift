import Boundary
import Foundation
import Machines

/// Imitates a real disk in a power cut, which may write any part of its cache, in any order.
///
/// The disk server writes nothing to the overlay's file before a flush. So between two flushes the file holds the old
/// state, and the server the new one. Both are compared block by block while the machine is held still. After the cut,
/// half of the blocks that differ, chosen by a seed, are written to the file.
///
/// Only blocks that qcow2's flushed tables already map are written. Each then holds the guest's old or new bytes, as on
/// a real disk. The tables themselves, which no real disk has, are never torn. Writes to clusters allocated since the
/// last flush are all lost.
struct ScatteredWrites {
    /// One block that was written and not flushed: where it lies in the overlay's file, and its new bytes.
    private let unflushed: [(offset: UInt64, bytes: Data)]
    private static let block = Sentinel.length

    /// How many blocks were unflushed.
    var count: Int { unflushed.count }

    /// Compares the overlay's file with what the disk server holds; the machine must be held still.
    ///
    /// - Parameters:
    ///   - overlay: The overlay's path on the host; `inside` is its folder in the namespace.
    /// - Throws: ``MachineError`` when either cannot be read.
    init(overlay: SharedPath, inside: String, namespace: Namespace) async throws {
        let name = (overlay.description as NSString).lastPathComponent
        let newest = SharedPath("\(overlay).newest")
        defer { try? newest.remove() }
        let mapped = try await Self.need(
            ["qemu-img", "map", "-U", "--output=json", "\(inside)/\(name)"], in: namespace)
        _ = try await Self.need(
            [
                "qemu-img", "convert", "-f", "raw", "-O", "raw",
                "nbd+unix:///?socket=\(inside)/disk.sock", "\(inside)/\(name).newest",
            ], in: namespace)
        let extents = try JSONDecoder().decode([Extent].self, from: Data(mapped.stdout))
        unflushed = try await Disk.onOwnThread {
            try Self.differences(of: overlay, from: newest, in: extents)
        }
    }

    /// The blocks in which a newer file differs from an old one, with their new bytes.
    private static func differences(
        of old: SharedPath, from new: SharedPath, in extents: [Extent]
    ) throws -> [(offset: UInt64, bytes: Data)] {
        let old = try old.handle(.readOnly)
        let new = try new.handle(.readOnly)
        defer {
            try? old.close()
            try? new.close()
        }
        var found: [(offset: UInt64, bytes: Data)] = []
        for extent in extents where extent.isOwn {
            guard let start = extent.offset else { continue }
            let before = try read(extent.length, at: start, of: old)
            let after = try read(extent.length, at: start, of: new)
            for position in stride(from: 0, to: min(before.count, after.count), by: block) {
                let block = position..<min(position + block, after.count)
                if before[block] != after[block] {
                    found.append((start + UInt64(position), Data(after[block])))
                }
            }
        }
        return found
    }

    /// Writes a half of the blocks, chosen by `seed`, to the overlay of a machine that has ended.
    func scatter(seed: UInt64, onto overlay: SharedPath) throws {
        var chance = SplitMix(state: seed)
        let file = try overlay.handle(.writeOnly)
        defer { try? file.close() }
        for write in unflushed.shuffled(using: &chance).prefix(unflushed.count / 2) {
            try file.seek(toOffset: write.offset)
            try file.write(contentsOf: write.bytes)
        }
    }

    /// Counts how many of the unflushed blocks are on the overlay of a machine that has ended, and how many there were.
    func kept(on overlay: SharedPath) throws -> (kept: Int, of: Int) {
        let file = try overlay.handle(.readOnly)
        defer { try? file.close() }
        let kept = try unflushed.count { try Self.read($0.bytes.count, at: $0.offset, of: file) == $0.bytes }
        return (kept, unflushed.count)
    }

    /// One extent in the output of `qemu-img map`.
    private struct Extent: Decodable, Sendable {
        let length: Int
        let depth: Int
        let data: Bool
        let offset: UInt64?

        /// Whether its data is in the overlay itself, not in a disk below it.
        var isOwn: Bool { depth == 0 && data }
    }

    private static func read(_ count: Int, at offset: UInt64, of file: FileHandle) throws -> Data {
        try file.seek(toOffset: offset)
        return try file.read(upToCount: count) ?? Data()
    }

    private static func need(_ command: [String], in namespace: Namespace) async throws -> CommandResult {
        let result = try await namespace.run(command, deadline: .seconds(120), outputLimit: 16 << 20)
        guard result.succeeded else {
            throw MachineError(
                "the unflushed writes of a disk cannot be determined: \(command[0]) \(command[1]) exited \(result.exit)",
                lastSeen: result.lastWords)
        }
        return result
    }
}

/// SplitMix64, a small generator that repeats its choices for the same seed (Steele, Lea and Flood, OOPSLA 2014).
struct SplitMix: RandomNumberGenerator {
    var state: UInt64

    mutating func next() -> UInt64 {
        state &+= 0x9E37_79B9_7F4A_7C15
        var mixed = state
        mixed = (mixed ^ (mixed >> 30)) &* 0xBF58_476D_1CE4_E5B9
        mixed = (mixed ^ (mixed >> 27)) &* 0x94D0_49BB_1331_11EB
        return mixed ^ (mixed >> 31)
    }
}
