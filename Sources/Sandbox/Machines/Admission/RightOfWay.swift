import Boundary
import Foundation

/// Keeps the work on other labs from lengthening a recovery that is being timed, among all processes of this user.
///
/// A boot or a survey fills two cores, and doubles the time of a recovery beside it. So they wait for each other, unless
/// the host has idle cores. Every wait is bounded, since only a measurement depends on it.
struct RightOfWay: Sendable {
    let runs: RunFolders
    /// A short recovery may need the processors at any moment, so their idleness says little in its first seconds.
    var shortRecovery = Duration.seconds(20)
    var idleCores: @Sendable () async throws -> Double = {
        let before = ProcessorTimes.current()
        try await Task.sleep(for: .seconds(2))
        return Double(before.cores) - ProcessorTimes.current().busyCores(since: before)
    }

    private var workFile: String { "\(runs.root)/work.lock" }
    private var recoveries: String { "\(runs.root)/recoveries" }

    /// Waits for the recoveries of other sandboxes; new ones wait until the returned lock is released.
    ///
    /// - Parameter sandbox: Nil if the work is to start one.
    func beginWork(in sandbox: String?) async throws -> FileLock? {
        try await waitForRecoveries(in: sandbox)
        // The lock is refused for a moment while a recovery tests it.
        return try? await eventually("the work may begin", within: .seconds(1)) {
            try FileLock.attempt(workFile, .shared)
        }
    }

    /// Waits for the other labs; their new work waits until the returned lock is removed.
    func beginRecovery(of sandbox: String) async throws -> FileLock? {
        try HostFiles.makePrivateFolder(recoveries)
        try await waitForRecoveries(in: sandbox)
        let lock = try? await eventually("the recovery is announced", within: .seconds(1)) {
            try FileLock.attempt("\(recoveries)/\(sandbox)", .exclusive)
        }
        try await wait(atMost: .seconds(60)) {
            (try? FileLock.attempt(workFile, .exclusive)) == nil ? 1.5 : nil
        }
        lock?.touch()
        return lock
    }

    /// A lab that runs already waits less, since its data changes with its age, and not at all during its own recovery.
    private func waitForRecoveries(in sandbox: String?) async throws {
        guard !agesOfRecoveries.keys.contains(where: { $0 == sandbox }) else { return }
        try await wait(atMost: .seconds(sandbox == nil ? 300 : 30)) {
            agesOfRecoveries.values.min().map { $0 < shortRecovery.seconds ? 2 : 0.75 }
        }
    }

    /// In seconds, by sandbox; the files of dead processes are removed.
    private var agesOfRecoveries: [String: Double] {
        let names = (try? FileManager.default.contentsOfDirectory(atPath: recoveries)) ?? []
        return names.reduce(into: [:]) { ages, name in
            let path = "\(recoveries)/\(name)"
            (try? FileLock.attempt(path, .exclusive))?.remove()
            let began = (try? FileManager.default.attributesOfItem(atPath: path))?[.modificationDate] as? Date
            ages[name] = began.map(Date.now.timeIntervalSince)
        }
    }

    /// - Parameter neededCores: How many cores must be idle to go on despite the others; nil if there are no others.
    private func wait(atMost limit: Duration, neededCores: @escaping @Sendable () -> Double?) async throws {
        guard neededCores() != nil else { return }
        try await withThrowingTaskGroup(of: Void.self) { group in
            group.addTask { try await Task.sleep(for: limit) }
            group.addTask { while neededCores() != nil { try await Task.sleep(for: .milliseconds(100)) } }
            group.addTask { while try await idleCores() < neededCores() ?? 0 {} }
            defer { group.cancelAll() }
            try await group.next()
        }
    }
}

/// A recovery that is being timed, to which the other labs of this host give way until it ends.
package struct TimedRecovery: Sendable {
    private let lock: FileLock?
    private var began = ProcessorTimes.current()

    fileprivate init(lock: FileLock?) { self.lock = lock }

    /// Notes that the fault comes now.
    package mutating func startClock() {
        lock?.touch()
        began = .current()
    }

    /// Returns how many of the host's cores were busy meanwhile.
    @discardableResult package func end() -> (busy: Double, of: Int) {
        lock?.remove()
        return (ProcessorTimes.current().busyCores(since: began), began.cores)
    }
}

extension Sandbox {
    /// Virtual machines are admitted with whole cores, so they need none.
    private var rightOfWay: RightOfWay? {
        guard !machines.isEmpty, !provider.capabilities.contains(.ownKernel) else { return nil }
        return RightOfWay(runs: RunFolders(root: URL(filePath: folder).deletingLastPathComponent().path))
    }

    /// Waits until the other labs have paused their boots and surveys.
    package func announceRecovery() async throws -> TimedRecovery {
        TimedRecovery(lock: try await rightOfWay?.beginRecovery(of: id))
    }

    /// Does work that fills the host's processors, at a time when that lengthens no other lab's recovery.
    package nonisolated(nonsending) func givingWay<Value>(_ work: () async throws -> Value) async throws
        -> Value
    {
        let lock = try await rightOfWay?.beginWork(in: id)
        defer { lock?.release() }
        return try await work()
    }
}
