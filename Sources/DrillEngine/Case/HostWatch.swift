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

    private let sandbox: Sandbox
    private let now: @Sendable () -> Double
    private let state: Mutex<(delays: [Delay], sampled: Double, isOver: Bool)>
    /// The start of the watch, on a clock that keeps running while a Linux host is suspended.
    private let began = ContinuousClock.now
    /// The start of the watch, on a clock that stops while the host is suspended.
    private let beganAwake = SuspendingClock.now

    /// Starts a thread that measures the host's load each second, until the case is over.
    init(of sandbox: Sandbox, now: @escaping @Sendable () -> Double) {
        self.sandbox = sandbox
        self.now = now
        state = Mutex(([], now(), false))
        Thread.detachNewThread { [weak self] in
            var queued = Self.secondsInRunQueue()
            while self?.state.withLock(\.isOver) == false {
                self?.sample(queued: &queued)
                Thread.sleep(forTimeInterval: 1)
            }
        }
    }

    /// Ends the watch, and records what it has seen.
    func complete(_ record: inout HostRecord) async {
        record.delays = state.withLock { state in
            state.isOver = true
            // After a pause of this process, a timeout may end the case before the sampling thread has run again. That
            // thread has then not recorded the pause, so it is added here.
            let now = now()
            let wasPaused = now - state.sampled > Self.pauseSeconds
            guard wasPaused else { return state.delays }
            return state.delays + [Delay(span: state.sampled...now, share: 0)]
        }
        // Only one of the two clocks runs while the host sleeps. A sleep of less than 2 s does not affect a drill.
        let asleep = (began.duration(to: .now) - beganAwake.duration(to: .now)).seconds
        record.slept = asleep < 2 ? nil : asleep
        record.stop = sandbox.diskWatch.reason
        record.harm = await killedMachineOrFullDisk()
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
        // A sample is late if this process was paused, or if the thread had to wait for a processor. So that wait is
        // subtracted, and a long remainder means a pause. `share` cannot tell the two apart: it is also low after a pause,
        // because all timers in the sandbox then expire at once.
        let secondsOutsideQueue = span.upperBound - span.lowerBound - queued
        if secondsOutsideQueue > pauseSeconds { return Delay(span: span, share: 0) }
        let isStarvedByHost = share < starvingShare && !isOwnLoad()
        return isStarvedByHost ? Delay(span: span, share: share) : nil
    }

    private func sample(queued: inout Double) {
        let share = Self.shareOfProcessor()
        let before = queued
        queued = Self.secondsInRunQueue()
        let span = state.withLock(\.sampled)...now()
        let delay = Self.delay(in: span, queued: queued - before, share: share, isOwnLoad: sandbox.isOwnLoad)
        state.withLock { state in
            state.sampled = span.upperBound
            if let delay { state.delays.append(delay) }
        }
    }

    /// For how long this thread has waited for a processor so far; 0 if the kernel does not count that.
    private static func secondsInRunQueue() -> Double {
        let fields = HostFiles.text("/proc/thread-self/schedstat")?.split(separator: " ")
        let nanoseconds: Double = fields?.dropFirst().first.flatMap { Double($0) } ?? 0
        return nanoseconds / 1e9
    }

    /// Works for a hundredth of a second, and returns which share of the time this thread had a processor.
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

extension Error {
    /// Whether the error only means that a wait timed out, so that more time might have helped.
    package var isExpiredWait: Bool {
        switch self {
        case let error as WaitError: !error.hopeless
        case let error as FailedBoot: error.isTimeout
        case let error as NotYet: error.isTimeout
        case let error as DrillError: error.isTimeout
        case let error as ControlError: error.kind == .timedOut
        default: self is Unhealthy
        }
    }
}
