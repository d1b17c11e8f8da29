import Boundary
import Foundation

/// The requests for slots, as files: `<number>.json`, in the order of arrival.
struct SlotQueue: Sendable {
    /// What a request's file says.
    struct Entry: Codable, Sendable {
        var number: Int
        var demand: Demand
        /// The process that made the request.
        var process: Int32
        var admitted = false
        /// When it was admitted, or last refused; nil until it has been decided on.
        var since: Date?

        /// Whether the request was admitted less than a minute ago.
        ///
        /// Such a sandbox has used little of its memory yet, so the host still reports that memory as available.
        var isFresh: Bool { since.map { abs($0.timeIntervalSinceNow) < 60 } ?? false }
    }

    /// A request that this process has made.
    struct Request: Sendable {
        var entry: Entry
        let lock: FileLock

        func note(isAdmitted: Bool) throws {
            var entry = entry
            entry.admitted = isAdmitted
            entry.since = Date()
            try lock.write(JSONEncoder().encode(entry))
        }
    }

    let folder: String
    /// The process that the requests are made for.
    let process: Int32

    /// Enters the queue at its end.
    func join(_ demand: Demand) async throws -> Request {
        let turn = try await turnstile()
        defer { turn.release() }
        let entry = Entry(number: (numbers.max() ?? 0) + 1, demand: demand, process: process)
        let path = path(entry.number)
        guard let lock = try FileLock.attempt(path, .exclusive) else {
            throw MachineError("\(path) is locked", next: "find out which process holds it: lslocks")
        }
        try lock.write(JSONEncoder().encode(entry))
        return Request(entry: entry, lock: lock)
    }

    /// Calls `body` with the live requests that came before `own`, while it holds the queue's lock.
    ///
    /// Later requests do not matter: none of them is admitted while an earlier one waits.
    func locked<Result>(before own: Int, _ body: ([Entry]) throws -> Result) async throws -> Result {
        let turn = try await turnstile()
        defer { turn.release() }
        return try body(numbers.filter { $0 < own }.compactMap(living))
    }

    /// How many requests that came before `number` are still there, waiting or running.
    func requests(before number: Int) -> Int { numbers.count { $0 < number } }

    /// The entry of a request whose process is alive; the file of a dead process is removed.
    private func living(_ number: Int) throws -> Entry? {
        if let dead = try FileLock.attempt(path(number), .exclusive) {
            dead.remove()
            return nil
        }
        return saved(Entry.self, at: path(number))
    }

    private var numbers: [Int] {
        let names = (try? FileManager.default.contentsOfDirectory(atPath: folder)) ?? []
        return names.compactMap { $0.hasSuffix(".json") ? Int($0.dropLast(5)) : nil }.sorted()
    }

    private func path(_ number: Int) -> String { "\(folder)/\(number).json" }

    /// Takes the queue's lock, by polling.
    ///
    /// A blocking `flock` would hold a thread of the cooperative pool.
    private func turnstile() async throws -> FileLock {
        let path = "\(folder)/lock"
        return try await eventually(
            "the lock \(path) is free", within: .seconds(60), every: .milliseconds(5)
        ) {
            do { return try FileLock.attempt(path, .exclusive) } catch let error as MachineError {
                throw Hopeless(error.description)
            }
        }
    }
}
