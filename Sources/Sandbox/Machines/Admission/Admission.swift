import Boundary
import Foundation

/// Decides how many sandboxes run at once, across processes, by memory and cores.
///
/// Every request is a file in `<runs>/slots/`, numbered by arrival and locked by its process as long as it
/// waits or runs: a process that dies leaves the queue and frees its slot by itself. Only the oldest request
/// that waits may be admitted, so a large one is not passed over for ever.
struct Admission: Sendable {
    private let queue: SlotQueue
    private let rule: AdmissionRule
    private let host: @Sendable () -> HostCapacity

    /// The pool of this host and user; `DRILL_SANDBOXES` sets how many sandboxes may run at once.
    ///
    /// - Throws: `MachineError` when `DRILL_SANDBOXES` is no number above 0.
    init(
        runs: RunFolders, environment: [String: String] = ProcessInfo.processInfo.environment,
        process: Int32 = getpid(), host: @escaping @Sendable () -> HostCapacity = HostCapacity.current
    ) throws {
        var most: Int?
        if let text = environment["DRILL_SANDBOXES"], !text.isEmpty {
            guard let number = Int(text), number > 0 else {
                throw MachineError(
                    "DRILL_SANDBOXES=\(text) is not a valid number of sandboxes",
                    next: "set it to 1 or more, or unset it")
            }
            most = number
        }
        self.queue = SlotQueue(folder: "\(runs.root)/slots", process: process)
        self.rule = AdmissionRule(most: most)
        self.host = host
        try HostFiles.makePrivateFolder(queue.folder)
    }

    /// Waits until a sandbox fits on this host.
    ///
    /// The deadline starts again whenever the queue moves, since a run of many cases may wait for hours.
    ///
    /// - Parameters:
    ///   - memoryMB: The most memory that the sandbox takes, in mebibytes.
    ///   - cores: How many cores it keeps busy.
    ///   - deadline: How long the queue may stand still.
    ///   - progress: Called when the reason for the wait changes. It is not called while this process waits only for
    ///     its own sandboxes, or while an earlier request of its own is waiting and has already reported the reason.
    /// - Throws: `WaitError` when the queue stands still for that long, or when this host can never hold so much.
    func acquire(
        memoryMB: Int, cores: Double = 1, deadline: Duration = .seconds(3600),
        progress: @escaping @Sendable (String) -> Void = { _ in }
    ) async throws -> Slot {
        let request = try await queue.join(Demand(memoryMB: memoryMB, cores: cores))
        RunFolders.onQueueing?()
        let number = request.entry.number
        let said = Latest<String>()
        while true {
            let before = queue.requests(before: number)
            do {
                try await eventually(
                    "a sandbox fits on this host", within: deadline, every: .milliseconds(100)
                ) {
                    guard let obstacle = try await attempt(request) else { return () }
                    if obstacle.isNews, said.replace(with: obstacle.words) { progress(obstacle.words) }
                    // The further back in the queue, the less often it checks, because each check takes processor time
                    // from running sandboxes.
                    if obstacle.ahead > 0 { try await Task.sleep(for: .seconds(min(obstacle.ahead, 10))) }
                    throw MachineError(obstacle.words)
                }
                return Slot(request)
            } catch let error as WaitError
                where !error.hopeless && queue.requests(before: number) < before
            {
                continue
            } catch {
                request.lock.remove()
                throw error
            }
        }
    }

    /// What a sandbox would wait for if it asked now; nil if it would get a slot at once.
    func obstacle(memoryMB: Int, cores: Double) async throws -> String? {
        try await queue.locked(before: .max) { others in
            rule.obstacle(
                to: Demand(memoryMB: memoryMB, cores: cores), beside: others.map(\.demand), on: host())
        }
    }

    /// Whether `count` sandboxes with this demand would all get a slot if they asked now.
    func hasRoom(for count: Int, of demand: Demand) async throws -> Bool {
        try await queue.locked(before: .max) { others in
            let beside = others.map(\.demand) + Array(repeating: demand, count: count - 1)
            var host = host()
            host.availableMB -= (count - 1) * demand.memoryMB
            return rule.obstacle(to: demand, beside: beside, on: host) == nil
        }
    }

    /// How many sandboxes wait for a slot; one that asked now would come after them all.
    func waiting(ofOthers: Bool = false) async throws -> Int {
        try await queue.locked(before: .max) { all in
            // The end of a spare would not help one that only waits for cores, in order to borrow it.
            all.count {
                !$0.admitted && $0.since != nil && $0.demand.memoryMB > 0
                    && !(ofOthers && $0.process == queue.process)
            }
        }
    }

    /// What keeps a request waiting.
    private struct Obstacle {
        let words: String
        /// How many others wait before it.
        let ahead: Int
        let isNews: Bool
    }

    /// Admits the request if it is its turn and it fits; otherwise returns what it waits for.
    private func attempt(_ request: SlotQueue.Request) async throws -> Obstacle? {
        try await queue.locked(before: request.entry.number) { earlier in
            var capacity = host()
            if let never = rule.impossibility(of: request.entry.demand, on: capacity) {
                throw Hopeless(never)
            }
            let running = earlier.filter(\.admitted)
            let waiting = earlier.filter { !$0.admitted }
            capacity.availableMB -= running.filter(\.isFresh).reduce(0) { $0 + $1.demand.memoryMB }
            let why =
                waiting.isEmpty
                ? rule.obstacle(to: request.entry.demand, beside: running.map(\.demand), on: capacity)
                : "others came first"
            // A refusal ends the spares, so one that only follows an undecided request is not noted.
            if waiting.isEmpty || waiting.contains(where: { $0.since != nil }) {
                try request.note(isAdmitted: why == nil)
            }
            guard let why else { return nil }
            let own = { (entry: SlotQueue.Entry) in entry.process == queue.process }
            return Obstacle(
                words:
                    "waiting for a slot: \(running.count) running, \(waiting.count) ahead in the queue; \(why); "
                    + "drillctl list shows them, and drillctl down ends this project's lab",
                ahead: waiting.count,
                isNews: !waiting.contains(where: own) && (running.isEmpty || !earlier.allSatisfy(own)))
        }
    }
}

extension RunFolders {
    /// Called when a sandbox of the current task has its place in the queue, so that callers can order theirs.
    @TaskLocal package static var onQueueing: (@Sendable () -> Void)?

    /// Whether another process waits for room on this host; true if that cannot be found out.
    package func isRoomWanted() async -> Bool {
        (try? await Admission(runs: self).waiting(ofOthers: true)) != 0
    }
}

/// The right to run one sandbox; given back when released, or when the process dies.
final class Slot: Sendable {
    private let request: SlotQueue.Request

    fileprivate init(_ request: SlotQueue.Request) { self.request = request }

    /// Takes over the demand of a sandbox that runs already, and so needs no admission.
    func inherit(_ demand: Demand) throws {
        var larger = request
        larger.entry.demand = demand
        try larger.note(isAdmitted: true)
    }

    deinit { release() }

    /// Gives the slot back; the second time does nothing.
    func release() { request.lock.remove() }
}
