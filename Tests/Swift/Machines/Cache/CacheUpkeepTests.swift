import Foundation
import TestSupport
import Testing

@testable import Machines

/// How much disk space the cache takes, and how it is limited.
@Suite struct CacheUpkeepTests {
    private let scratch: Scratch
    private let cache: Cache

    init() throws {
        scratch = try Scratch()
        cache = try Cache.standard(environment: ["DRILL_CACHE": scratch("cache")])
    }

    /// An entry with a sparse file of 64 MB that really takes 1 MB.
    private func entry(_ name: String, lastUsed: Date = Date()) async throws -> CacheEntry {
        var key = CacheKey()
        key.add("name", string: name)
        let entry = try await cache.entry(kind: "image", key: key) { staging in
            let file = "\(staging)/disk.raw"
            try Data((0..<(1 << 20)).map { UInt8(truncatingIfNeeded: $0) }).write(to: URL(filePath: file))
            truncate(file, 64 << 20)
        }
        try FileManager.default.setAttributes(
            [.modificationDate: lastUsed], ofItemAtPath: "\(entry.path).lock")
        return entry
    }

    @Test func whatIsInUseStays() async throws {
        let used = try await entry("used")
        try await entry("free").release()
        #expect(try cache.list().map(\.state).sorted { $0.rawValue < $1.rawValue } == [.inUse, .ready])
        #expect(try await cache.prune(.all).count == 1)
        #expect(try cache.list().map(\.path) == [used.path])
        #expect(exists("\(used.path)/disk.raw"))
        used.release()
        #expect(try await cache.prune(.all).map(\.path) == [used.path])
        #expect(try FileManager.default.contentsOfDirectory(atPath: "\(cache.root)/image").isEmpty)
    }

    @Test func theLongestUnusedGoesFirst() async throws {
        try await entry("old", lastUsed: Date(timeIntervalSinceNow: -7200)).release()
        try await entry("new").release()
        let listed = try cache.list()
        #expect(listed.allSatisfy { (1 << 20..<2 << 20).contains($0.bytes) })
        #expect(try await cache.prune(.unused(for: .seconds(3 * 3600))).isEmpty)
        #expect(try await cache.prune(.keeping(bytes: 2 << 20)).map(\.name) == [listed[1].name])
        #expect(try cache.list().map(\.name) == [listed[0].name])
    }

    @Test func aLaterStageGoesBeforeTheOneItNeeds() async throws {
        let (first, second) = (try await entry("first"), try await entry("second"))
        CacheEntry.noteUse(ofStages: [first, second])
        first.release()
        second.release()
        #expect(try await cache.prune(.keeping(bytes: 2 << 20)).map(\.path) == [second.path])
    }

    @Test func whatAKilledBuilderLeftGoes() async throws {
        let left = "\(cache.root)/image/0123456789abcdef.staging"
        try FileManager.default.createDirectory(atPath: left, withIntermediateDirectories: true)
        let foreign = "\(cache.root)/tools/openbao-2.7.2"
        try FileManager.default.createDirectory(atPath: foreign, withIntermediateDirectories: true)
        #expect(try cache.list().map(\.state) == [.left])
        let builder = try await Child.holding("\(cache.root)/image/0123456789abcdef.lock")
        #expect(try cache.list().map(\.state) == [.building])
        #expect(try await cache.prune(.all).isEmpty)
        await builder.kill()
        #expect(try await cache.prune(.unused(for: .seconds(3600))).map(\.path) == [left])
        #expect(exists(foreign))
    }

    /// A prune was killed half-way, and the entry has been built again since.
    @Test func whatAKilledPruneLeftIsInNobodysWay() async throws {
        let old = try await entry("old")
        old.release()
        try FileManager.default.createDirectory(
            atPath: "\(old.path).removed/half", withIntermediateDirectories: true)
        // Removing the entry also removes the leftover. Removing the leftover must then succeed too, as when two prunes
        // run at once.
        for item in try cache.list().sorted(by: { $0.path.count < $1.path.count }) {
            #expect(try await cache.remove(item))
        }
        #expect(try cache.list().isEmpty)
    }

    @Test func whatIsPrunedWhileOthersAreReadIsNotDamaged() async throws {
        try await entry("old").release()
        let item = try #require(try cache.list().first)
        #expect(try await cache.prune(.all).count == 1)
        #expect(try await cache.damage(of: item, deep: true) == nil)
    }

    @Test func timingsOutliveTheProcess() {
        cache.timings.record("boot pi1/pi2 …", .milliseconds(1500))
        #expect(cache.timings.last("boot pi1/pi2 …") == .milliseconds(1500))
        #expect(cache.timings.last("never ran") == nil)
    }

    @Test func aBuildMakesRoomButKeepsWhatIsInUseOrRecent() async throws {
        let used = try await entry("used", lastUsed: Date(timeIntervalSinceNow: -90_000))
        let oldest = try await entry("oldest", lastUsed: Date(timeIntervalSinceNow: -80_000))
        let old = try await entry("old", lastUsed: Date(timeIntervalSinceNow: -70_000))
        let recent = try await entry("recent")
        for entry in [oldest, old, recent] { entry.release() }
        func left(afterBuildWithin limit: Int64) async throws -> [Bool] {
            var small = cache
            small.limit = limit
            try await small.entry(kind: "kind-\(limit)", key: CacheKey()) { _ in }.release()
            return [used, oldest, old, recent].map { exists($0.path) }
        }
        #expect(try await left(afterBuildWithin: 5 << 20) == [true, true, true, true])
        #expect(try await left(afterBuildWithin: 4 << 20) == [true, false, true, true])
        #expect(try await left(afterBuildWithin: 0) == [true, false, false, true])
    }
}
