import Boundary
import Foundation
import Testing

@testable import DrillLab
@testable import FaultsAndProbes
@testable import Provisioning

/// A replica's folder as Longhorn 1.10.1 writes it, for a volume of 1 GiB.
private final class Replica {
    /// A block's number, and the byte that fills it.
    typealias Blocks = [UInt64: UInt8]

    let folder = FileManager.default.temporaryDirectory.appending(path: "pvc-\(UUID().uuidString)")

    /// Takes the snapshots, the oldest first.
    init(_ snapshots: KeyValuePairs<String, Blocks>, head: Blocks = [:]) throws {
        try FileManager.default.createDirectory(at: folder, withIntermediateDirectories: true)
        let images =
            snapshots.map { ("volume-snap-\($0).img", $1) } + [("volume-head-00\(snapshots.count).img", head)]
        var parent = ""
        for (number, (image, blocks)) in images.enumerated() {
            try write("", to: image)
            let file = try FileHandle(forWritingTo: folder.appending(path: image))
            try file.truncate(atOffset: 1 << 30)
            for (block, byte) in blocks {
                try file.seek(toOffset: block * 4096)
                try file.write(contentsOf: Data(repeating: byte, count: 4096))
            }
            try file.close()
            // A snapshot keeps the name that it had as the head.
            try write(
                #"{"Name":"volume-head-00\#(number).img","Parent":"\#(parent)","Removed":false,"Labels":null}"#,
                to: "\(image).meta")
            parent = image
        }
        try write(
            #"{"Size":1073741824,"Head":"\#(parent)","Dirty":true,"Rebuilding":false}"#, to: "volume.meta")
    }

    deinit { try? FileManager.default.removeItem(at: folder) }

    func digests(_ snapshots: String...) async throws -> [String] {
        try await words(ReplicaChain.digest(snapshots, in: folder.path))
    }

    /// Returns the damaged block.
    func corrupt(oneOf snapshots: String...) async throws -> String {
        try await words(ReplicaChain.corrupt(oneOf: snapshots, in: folder.path)).first ?? ""
    }

    func images(with block: String) async throws -> [String] {
        try await words(ReplicaChain.find([block], in: folder.path))
    }

    func block(_ number: UInt64, of snapshot: String) throws -> Data {
        let file = try FileHandle(forReadingFrom: folder.appending(path: "volume-snap-\(snapshot).img"))
        try file.seek(toOffset: number * 4096)
        return try file.read(upToCount: 4096) ?? Data()
    }

    private func write(_ text: String, to name: String) throws {
        try Data(text.utf8).write(to: folder.appending(path: name))
    }

    private func words(_ command: [String]) async throws -> [String] {
        let result = try await HostCommand.run(command, deadline: .seconds(60))
        try #require(result.succeeded, "\(result.errorText)")
        return result.text.split(whereSeparator: \.isWhitespace).map(String.init)
    }
}

struct ReplicaChainTests {
    @Test func aHoleInPlaceOfWrittenZerosShowsTheParentsData() async throws {
        let zeroed = try await Replica(["one": [5: 7], "two": [5: 0, 9: 1]]).digests("one", "two")
        let dug = try await Replica(["one": [5: 7], "two": [9: 1]]).digests("one", "two")
        #expect(zeroed[0] == dug[0] && zeroed[1] != dug[1])
    }

    @Test func theSameContentInOtherImagesHasTheSameDigest() async throws {
        let split = try Replica(["one": [5: 7, 6: 2], "system": [6: 3, 8: 0], "two": [9: 1]], head: [5: 1])
        let merged = try Replica(["two": [5: 7, 6: 3, 9: 1]])
        let moved = try Replica(["two": [4: 7, 6: 3, 9: 1]])
        let digest = try await split.digests("two")
        #expect(try await merged.digests("two") == digest)
        #expect(try await moved.digests("two") != digest)
        #expect(try await split.digests("two", "one").reversed() == split.digests("one", "two"))
    }

    @Test func aSnapshotWithoutItsImageOrItsParentsIsMissing() async throws {
        let replica = try Replica(["one": [5: 7], "two": [9: 1]])
        try FileManager.default.removeItem(at: replica.folder.appending(path: "volume-snap-one.img"))
        #expect(try await replica.digests("one", "two", "three") == ["-", "-", "-"])
    }

    @Test func sixteenBytesAreFlippedInABlockThatNoLaterImageHas() async throws {
        let replica = try Replica(["one": [1: 7, 2: 7, 3: 7, 4: 7], "system": [2: 0, 3: 1]], head: [4: 1])
        #expect(try await replica.corrupt(oneOf: "one").hasPrefix("4096:"))
        #expect(
            try replica.block(1, of: "one") == Data(repeating: 248, count: 16)
                + Data(repeating: 7, count: 4080))
    }

    @Test func theNewestSnapshotThatTheVolumeReadsFromIsDamaged() async throws {
        let replica = try Replica(
            ["one": [1: 7], "two": [2: 7], "covered": [3: 7], "empty": [:]], head: [3: 1])
        let block = try await replica.corrupt(oneOf: "one", "two", "covered", "empty")
        #expect(try await replica.images(with: block) == ["volume-snap-two.img"])
    }

    @Test func damageThatWouldNeverBeReadIsRefused() async throws {
        let replica = try Replica(["one": [1: 7, 2: 0]], head: [1: 1])
        let result = try await HostCommand.run(
            ReplicaChain.corrupt(oneOf: ["one"], in: replica.folder.path), deadline: .seconds(60))
        #expect(!result.succeeded)
        #expect(result.errorText.hasPrefix("the volume reads no data from snapshot one, so damage there"))
        #expect(try replica.block(1, of: "one") == Data(repeating: 7, count: 4096))
    }

    @Test func damageIsFoundAfterItsSnapshotWasDeleted() async throws {
        let damaged = try Replica(["one": [1: 7], "two": [2: 7]])
        let block = try await damaged.corrupt(oneOf: "one")
        let merged = try Replica(["two": [1: 7, 2: 7]])
        #expect(try await merged.images(with: block) == [])

        let image = try FileHandle(forWritingTo: merged.folder.appending(path: "volume-snap-two.img"))
        try image.seek(toOffset: 4096)
        try image.write(contentsOf: damaged.block(1, of: "one"))
        try image.close()
        #expect(try await merged.images(with: block) == ["volume-snap-two.img"])
    }
}
