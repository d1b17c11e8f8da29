import Boundary
import Foundation
import TestSupport
import Testing

@testable import Machines

/// How many sandboxes run at once, and in which order the others start.
@Suite struct AdmissionTests {
    private let scratch: Scratch
    private let runs: RunFolders

    init() throws {
        scratch = try Scratch()
        runs = try RunFolders.open(environment: ["DRILL_RUNS": scratch("runs")])
    }

    /// The pool as one run of several sees it.
    private func pool(
        _ environment: [String: String] = [:], run: Int32 = 1,
        host: HostCapacity = HostCapacity(memoryMB: 9000, availableMB: 9000, cores: 2)
    ) throws -> Admission {
        try Admission(runs: runs, environment: environment, process: run) { host }
    }

    private static let advice =
        "; drillctl list shows them, and drillctl down ends this project's lab"

    @Test func aFreedSlotGoesToTheOneThatWaits() async throws {
        let (pool, other) = try (pool(), pool(run: 2))
        let first = try await pool.acquire(memoryMB: 3000, cores: 1)
        let second = try await pool.acquire(memoryMB: 3000, cores: 1)
        let said = Said()
        async let third = other.acquire(memoryMB: 3000, cores: 1, deadline: .seconds(20)) { waiting in
            said.add(waiting)
            first.release()
        }
        try await third.release()
        #expect(
            said.all == [
                "waiting for a slot: 2 running, 0 ahead in the queue; "
                    + "the running sandboxes and this one need 9000 MB; this host has 7976 MB for sandboxes"
                    + Self.advice
            ])
        second.release()
        #expect(try FileManager.default.contentsOfDirectory(atPath: "\(runs.root)/slots") == ["lock"])
    }

    @Test func `a borrower is admitted beside its spare, and then has the spare's place`() async throws {
        let pool = try pool(["DRILL_SANDBOXES": "1"])
        let spare = try await pool.acquire(memoryMB: 3000, cores: 0)
        let borrower = try await pool.acquire(memoryMB: 0, deadline: .seconds(20))
        try borrower.inherit(Demand(memoryMB: 3000, cores: 1))
        spare.release()
        #expect(try await pool.obstacle(memoryMB: 3000, cores: 1) != nil)
        borrower.release()
        #expect(try await pool.obstacle(memoryMB: 3000, cores: 1) == nil)
    }

    @Test func theSlotOfADeadProcessIsFree() async throws {
        let pool = try pool(["DRILL_SANDBOXES": "1"])
        let slot = "\(runs.root)/slots/1.json"
        try Data(
            #"{"number": 1, "process": 9, "admitted": true, "demand": {"memoryMB": 3000, "cores": 1}}"#.utf8
        )
        .write(to: URL(filePath: slot))
        let owner = try await Child.holding(slot)
        let (waits, isWaiting) = AsyncStream.makeStream(of: String.self)
        async let freed = pool.acquire(memoryMB: 1, deadline: .seconds(60)) { isWaiting.yield($0) }
        var waiting = waits.makeAsyncIterator()
        let said = await waiting.next()
        #expect(said?.contains("DRILL_SANDBOXES allows 1 at once") == true)
        await owner.kill()
        try await freed.release()
    }

    @Test func aLaterSmallRequestDoesNotPassAnEarlierLargeOne() async throws {
        // The small request fits beside this one, and not beside the large one.
        let running = try await pool().acquire(memoryMB: 3000, cores: 1)
        let (second, third) = try (pool(run: 2), pool(run: 3))
        let order = Said()
        let (queued, isQueued) = AsyncStream.makeStream(of: Void.self)
        async let large: Void = {
            let slot = try await second.acquire(memoryMB: 6000, cores: 1, deadline: .seconds(20)) { _ in
                isQueued.yield()
            }
            order.add("large")
            slot.release()
        }()
        var waiting = queued.makeAsyncIterator()
        await waiting.next()
        async let small: Void = {
            let slot = try await third.acquire(memoryMB: 2500, cores: 0, deadline: .seconds(20)) { waiting in
                // It waits behind the large one, although it would fit.
                if waiting.contains("1 ahead") { running.release() }
            }
            order.add("small")
            slot.release()
        }()
        _ = try await (large, small)
        #expect(order.all == ["large", "small"])
    }

    @Test func whatJustBeganHasNotTouchedItsMemoryYet() async throws {
        let host = HostCapacity(memoryMB: 9000, availableMB: 5000, cores: 4)
        let first = try await pool(host: host).acquire(memoryMB: 3000)
        defer { first.release() }
        let other = try pool(run: 2, host: host)
        let (words, said) = AsyncStream.makeStream(of: String.self)
        let second = Task {
            defer { said.finish() }
            try await other.acquire(memoryMB: 3000) { said.yield($0) }.release()
        }
        var seen = words.makeAsyncIterator()
        #expect(await seen.next()?.contains("only 2000 MB are available") == true)
        second.cancel()
        _ = await second.result
    }

    /// A run of many cases may wait in the queue for longer than any one of them takes.
    @Test func theDeadlineBeginsAgainWheneverTheQueueMoves() async throws {
        let small = try await pool().acquire(memoryMB: 1, cores: 0)
        let large = try await pool().acquire(memoryMB: 6000, cores: 0)
        defer { large.release() }
        // The queue moves at the request's first look at the host, and then stands still.
        let other = try Admission(runs: runs, environment: [:], process: 2) {
            small.release()
            return HostCapacity(memoryMB: 9000, availableMB: 9000, cores: 2)
        }
        let start = ContinuousClock.now
        await #expect(throws: WaitError.self) {
            try await other.acquire(memoryMB: 3000, cores: 0, deadline: .seconds(1))
        }
        #expect(ContinuousClock.now - start >= .seconds(2))
    }

    /// A run's own cases wait for one another all the time, and thirty lines about each would hide what the drills
    /// print.
    @Test func aRunTellsOnceThatItWaitsForOthersAndNeverForItself() async throws {
        let one = ["DRILL_SANDBOXES": "1"]
        let (other, own) = try (pool(one), pool(one, run: 2))
        let taken = try await other.acquire(memoryMB: 1)
        let said = Said()
        let (waits, isWaiting) = AsyncStream.makeStream(of: Void.self)
        async let first = own.acquire(memoryMB: 1, deadline: .seconds(60)) {
            said.add($0)
            isWaiting.yield()
        }
        var waiting = waits.makeAsyncIterator()
        await waiting.next()
        await #expect(throws: WaitError.self) {
            try await own.acquire(memoryMB: 1, deadline: .seconds(1)) { said.add($0) }
        }
        taken.release()
        let slot = try await first
        await #expect(throws: WaitError.self) {
            try await own.acquire(memoryMB: 1, deadline: .seconds(1)) { said.add($0) }
        }
        #expect(
            said.all == [
                "waiting for a slot: 1 running, 0 ahead in the queue; DRILL_SANDBOXES allows 1 at once"
                    + Self.advice
            ])
        slot.release()
    }

    @Test func whatOneWouldWaitForIsKnownWithoutWaiting() async throws {
        let pool = try pool(["DRILL_SANDBOXES": "1"])
        #expect(try await pool.obstacle(memoryMB: 1, cores: 0) == nil)
        let slot = try await pool.acquire(memoryMB: 1)
        #expect(try await pool.obstacle(memoryMB: 1, cores: 0) == "DRILL_SANDBOXES allows 1 at once")
        slot.release()
    }

    @Test func thoseThatWaitAreCountedAndThoseThatRunAreNot() async throws {
        let pool = try pool(["DRILL_SANDBOXES": "1"])
        let first = try await pool.acquire(memoryMB: 1)
        #expect(try await pool.waiting() == 0)
        async let second = pool.acquire(memoryMB: 1)
        try await eventually("one waits", within: .seconds(60)) { try await pool.waiting() == 1 ? () : nil }
        first.release()
        try await second.release()
    }

    @Test func twoThatArriveTogetherAndFitAreNotCountedAsWaiting() async throws {
        let pool = try pool()
        let queue = SlotQueue(folder: "\(runs.root)/slots", process: 2)
        let undecided = try await queue.join(Demand(memoryMB: 1, cores: 0))
        let said = Said()
        async let second = pool.acquire(memoryMB: 1) { said.add($0) }
        try await eventually("it has had its turn", within: .seconds(60)) { said.all.first }
        #expect(try await pool.waiting() == 0)
        undecided.lock.remove()
        try await second.release()
    }

    @Test func whatNeverFitsIsToldAtOnce() async throws {
        let error = await #expect(throws: WaitError.self) { try await pool().acquire(memoryMB: 8000) }
        #expect(error?.hopeless == true)
        #expect(error?.lastSeen == "it needs 8000 MB, and this host has 7976 MB for sandboxes")
        try await pool(["DRILL_SANDBOXES": "2"]).acquire(memoryMB: 8000).release()
    }

    @Test func oneMayAlwaysRunOnFewCoresButNotWithoutMemory() {
        let rule = AdmissionRule()
        let host = HostCapacity(memoryMB: 8000, availableMB: 4000, cores: 2)
        #expect(rule.obstacle(to: Demand(memoryMB: 2900, cores: 8), beside: [], on: host) == nil)
        #expect(
            rule.obstacle(to: Demand(memoryMB: 3000, cores: 1), beside: [], on: host)
                == "it needs 3000 MB in addition to the host's own 1024 MB, and only 4000 MB are available")
        #expect(
            rule.obstacle(
                to: Demand(memoryMB: 10, cores: 1), beside: [Demand(memoryMB: 10, cores: 2)], on: host)
                == "3 cores would be busy, and this host has 2")
    }

    @Test func theHostsMemoryIsReadFromTheKernel() {
        let meminfo = "MemTotal:       24689728 kB\nMemFree:         999 kB\nMemAvailable:   20480000 kB\n"
        #expect(HostCapacity.field("MemAvailable", of: meminfo) == 20000)
        #expect(HostCapacity.field("MemFee", of: meminfo) == nil)
        #expect(HostCapacity.current().memoryMB > 0)
    }

    @Test func aBadNumberIsRefused() {
        #expect(throws: MachineError.self) { try pool(["DRILL_SANDBOXES": "many"]) }
    }
}
