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

    /// A lab that gets a smaller share of a processor than this is starved.
    private static let starvingShare = 0.2
    /// If a sample is more than this many seconds late, the process was paused.
    private static let pauseSeconds = 3.0

    private let sandbox: Sandbox
    private let now: @Sendable () -> Double
    private let state: Mutex<(delays: [Delay], sampled: Double, isOver: Bool)>
    /// The start of the watch, on a clock that keeps running while a Linux host is suspended.
    private let began = ContinuousClock.now
    /// The start of the watch, on a clock that stops while the host is suspended.
    private let beganAwake = SuspendingClock.now

    /// Takes a sample each second, until the case is over.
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
            // A deadline that expires in a pause may be noticed before the next sample is taken.
            let now = now()
            let wasPaused = now - state.sampled > Self.pauseSeconds
            guard wasPaused else { return state.delays }
            return state.delays + [Delay(span: state.sampled...now, share: 0)]
        }
        // A sleep of less than 2 s does not affect a drill.
        let asleep = (began.duration(to: .now) - beganAwake.duration(to: .now)).seconds
        record.slept = asleep < 2 ? nil : asleep
        record.stop = sandbox.diskWatch.reason
        record.harm = await harm()
    }

    /// Describes a killed machine or a full disk on the host; nil if there is neither.
    private func harm() async -> String? {
        for machine in sandbox.machines.values where await machine.wasKilled {
            return
                "\(machine.name) was killed on this host, perhaps because memory ran out: free some, then drill again"
        }
        // A machine halts or fails when a write does not fit.
        return Disk.scarceMB(at: sandbox.folder).map { freeMB in
            "the disk of \(sandbox.folder) is full (\(freeMB) MB free): free some space there (\(Disk.makeRoom)), or "
                + "set DRILL_RUNS to a larger one"
        }
    }

    /// Returns the delay that the host caused between two samples; nil if it caused none.
    ///
    /// - Parameters:
    ///   - queued: For how many seconds of it the sampling thread waited for a processor.
    ///   - share: The share of a processor that the thread got at its end.
    ///   - isOwnLoad: Whether the sandbox itself keeps the processors busy, which is no excuse.
    static func delay(in span: ClosedRange<Double>, queued: Double, share: Double, isOwnLoad: () -> Bool)
        -> Delay?
    {
        // Load also makes a sample late, but only by the time in the queue. The share cannot distinguish load from a
        // pause, because a sandbox is busy right after a pause, when all its timers expire at once.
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
        func used() -> Double {
            var time = timespec()
            clock_gettime(CLOCK_THREAD_CPUTIME_ID, &time)
            return Double(time.tv_sec) + Double(time.tv_nsec) / 1e9
        }
        let began = ContinuousClock.now
        let before = used()
        while used() - before < 0.01 {}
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
