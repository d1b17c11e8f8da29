import Boundary
import DrillManifest
import Evidence
import Foundation
import Judges
import Machines
import Synchronization

/// Records how the host disturbs a case: it may sleep, pause the process, be overloaded, or run out of space.
final class HostWatch: Sendable {
    typealias Delay = HostRecord.Delay

    /// If a thread gets less than this share of one processor, the host counts as overloaded.
    private static let starvingShare = 0.2
    /// If more seconds than this pass between two samples of the host's load, this process was paused.
    private static let pauseSeconds = 3.0

    private struct State {
        var delays: [Delay] = []
        /// The time of the last sample, in seconds since the start of the case.
        var lastSample: Double
        var isOver = false
        var recovery: TimedRecovery?
    }

    private let sandbox: Sandbox
    private let now: @Sendable () -> Double
    private let state: Mutex<State>
    /// The start of the watch by the time of day, the only clock that shows a sleep of the laptop around a VM.
    private let began = Date.now
    /// The start of the watch, on a clock that stops while the host is suspended.
    private let beganAwake = SuspendingClock.now

    /// Starts a thread that measures the host's load each second, until the case is over.
    init(of sandbox: Sandbox, now: @escaping @Sendable () -> Double) {
        self.sandbox = sandbox
        self.now = now
        state = Mutex(State(lastSample: now()))
        Thread.detachNewThread { [weak self] in
            var totalSecondsQueued = Self.secondsInRunQueue()
            while self?.state.withLock(\.isOver) == false {
                self?.sample(updating: &totalSecondsQueued)
                Thread.sleep(forTimeInterval: 1)
            }
        }
    }

    /// Waits until the host's other labs give way to a recovery, which they do until ``endRecovery()``.
    func announceRecovery() async throws {
        endRecovery()
        let recovery = try await sandbox.announceRecovery()
        state.withLock { $0.recovery = recovery }
    }

    func noteFault() { state.withLock { $0.recovery?.startClock() } }

    /// Returns the host's load during the recovery; nil if that has ended before.
    @discardableResult func endRecovery() -> Verdict.HostLoad? {
        state.withLock { $0.recovery.take() }.map { $0.end() }.map { busy, all in
            Verdict.HostLoad(busyCores: (busy * 10).rounded() / 10, cores: all)
        }
    }

    func complete(_ record: inout HostRecord) async {
        endRecovery()
        record.delays = stopSampling()
        record.slept = secondsAsleep()
        record.stop = sandbox.diskWatch.reason
        record.harm = await killedMachineOrFullDisk()
    }

    private func stopSampling() -> [Delay] {
        state.withLock { state in
            state.isOver = true
            // This process may have just been paused, and the sampling thread may not have recorded that yet.
            let now = now()
            let wasPaused = now - state.lastSample > Self.pauseSeconds
            guard wasPaused else { return state.delays }
            return state.delays + [Delay(span: state.lastSample...now, share: 0)]
        }
    }

    /// Returns how long the host has slept during the watch; nil for less than 2 s, which does not affect a drill.
    private func secondsAsleep() -> Double? {
        let asleep = Date.now.timeIntervalSince(began) - beganAwake.duration(to: .now).seconds
        return asleep < 2 ? nil : asleep
    }

    /// Says that the host has killed a machine, or that the host's disk is full; nil if neither has happened.
    private func killedMachineOrFullDisk() async -> String? {
        for machine in sandbox.machines.values where await machine.wasKilled {
            return
                "\(machine.name) was killed on this host, perhaps because memory ran out: free some, then drill again"
        }
        // A machine halts or fails if the host's disk has no room for what the machine writes.
        return Disk.scarceMB(at: sandbox.folder).map { freeMB in
            "the disk of \(sandbox.folder) is full (\(freeMB) MB free): free some space there (\(Disk.makeRoom)), or "
                + "set DRILL_RUNS to a larger one"
        }
    }

    /// Returns the delay that the host caused between two samples of its load; nil if it caused none.
    ///
    /// - Parameters:
    ///   - span: The time from one sample to the next.
    ///   - queued: For how many seconds of `span` the sampling thread waited for a processor.
    ///   - share: The share of a processor that the thread got at the end of `span`.
    ///   - isOwnLoad: Whether the sandbox itself keeps the processors busy. The host is then not to blame.
    static func delay(in span: ClosedRange<Double>, queued: Double, share: Double, isOwnLoad: () -> Bool)
        -> Delay?
    {
        // Samples are one second apart, plus the time in the queue. A much longer gap means a pause of this process.
        let secondsOutsideQueue = span.upperBound - span.lowerBound - queued
        let wasPaused = secondsOutsideQueue > pauseSeconds
        if wasPaused { return Delay(span: span, share: 0) }
        let isStarvedByHost = share < starvingShare && !isOwnLoad()
        return isStarvedByHost ? Delay(span: span, share: share) : nil
    }

    private func sample(updating totalSecondsQueued: inout Double) {
        let share = Self.shareOfProcessor()
        let previousTotal = totalSecondsQueued
        totalSecondsQueued = Self.secondsInRunQueue()
        let span = state.withLock(\.lastSample)...now()
        let delay = Self.delay(
            in: span, queued: totalSecondsQueued - previousTotal, share: share, isOwnLoad: sandbox.isOwnLoad)
        state.withLock { state in
            state.lastSample = span.upperBound
            if let delay { state.delays.append(delay) }
        }
    }

    /// For how long this thread has waited for a processor so far; 0 if the kernel does not count that.
    private static func secondsInRunQueue() -> Double {
        // The second field of this file is the waiting time.
        let fields = HostFiles.text("/proc/thread-self/schedstat")?.split(separator: " ")
        let nanoseconds: Double = fields?.dropFirst().first.flatMap { Double($0) } ?? 0
        return nanoseconds / 1e9
    }

    /// Measures which share of one processor this thread gets, from 0 to 1.
    ///
    /// It spins until it has used 10 ms of processor time. If that takes 40 ms of real time, the share is 0.25.
    private static func shareOfProcessor() -> Double {
        func processorSeconds() -> Double {
            var time = timespec()
            clock_gettime(CLOCK_THREAD_CPUTIME_ID, &time)
            return Double(time.tv_sec) + Double(time.tv_nsec) / 1e9
        }
        let began = ContinuousClock.now
        let before = processorSeconds()
        while processorSeconds() - before < 0.01 {}
        return 0.01 / began.duration(to: .now).seconds
    }
}
