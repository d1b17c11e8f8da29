import Boundary
import DrillManifest
import Evidence
import Foundation
import Judges
import Machines
import Synchronization

/// Sees what the host does to a case: it may sleep, pause it, be busy with other work, or run out of room.
final class HostWatch: Sendable {
    typealias Delay = HostRecord.Delay

    /// With less of a processor than this, a lab is starved.
    private static let starving = 0.2
    /// A sample that is so many seconds late was paused.
    private static let pause = 3.0

    private let sandbox: Sandbox
    private let now: @Sendable () -> Double
    private let state: Mutex<(delays: [Delay], sampled: Double, isOver: Bool)>
    // On Linux, only the first of these clocks goes on while the host is suspended.
    private let began = ContinuousClock.now, beganAwake = SuspendingClock.now

    /// Takes a sample each second, until the case is over.
    init(of sandbox: Sandbox, now: @escaping @Sendable () -> Double) {
        self.sandbox = sandbox
        self.now = now
        state = Mutex(([], now(), false))
        Thread.detachNewThread { [weak self] in
            var queued = Self.secondsInRunQueue()
            while self?.state.withLock({ $0.isOver }) == false {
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
            return state.delays
                + (now - state.sampled > Self.pause ? [Delay(span: state.sampled...now, share: 0)] : [])
        }
        // No drill notices a shorter sleep.
        let asleep = (began.duration(to: .now) - beganAwake.duration(to: .now)).seconds
        record.slept = asleep < 2 ? nil : asleep
        record.stop = sandbox.diskWatch.reason
        record.harm = await harm()
    }

    private func harm() async -> String? {
        for machine in sandbox.machines.values where await machine.wasKilled {
            return
                "\(machine.name) was killed on this host, perhaps because memory ran out: free some, then drill again"
        }
        // A machine halts or fails when a write does not fit.
        return Disk.scarceMB(at: sandbox.folder).map {
            "the disk of \(sandbox.folder) is full (\($0) MB free): free some space there (\(Disk.makeRoom)), or "
                + "set DRILL_RUNS to a larger one"
        }
    }

    /// What the host has taken from the span between two samples; nil if nothing.
    ///
    /// - Parameters:
    ///   - queued: For how many seconds of it the sampling thread waited for a processor.
    ///   - share: The share of a processor that the thread got at its end.
    ///   - isOwnLoad: Whether the sandbox itself keeps the processors busy, which is no excuse.
    static func delay(in span: ClosedRange<Double>, queued: Double, share: Double, isOwnLoad: () -> Bool)
        -> Delay?
    {
        // Load makes a sample late too, but only by the time in the queue. The share cannot tell the two apart, because a
        // sandbox is busy right after a pause, when all its timers expire at once.
        if span.upperBound - span.lowerBound - queued > pause { return Delay(span: span, share: 0) }
        return share < starving && !isOwnLoad() ? Delay(span: span, share: share) : nil
    }

    private func sample(queued: inout Double) {
        let share = Self.shareOfProcessor()
        let before = queued
        queued = Self.secondsInRunQueue()
        let span = state.withLock(\.sampled)...now()
        let delay = Self.delay(in: span, queued: queued - before, share: share, isOwnLoad: sandbox.isOwnLoad)
        state.withLock {
            $0.sampled = span.upperBound
            if let delay { $0.delays.append(delay) }
        }
    }

    /// For how long this thread has waited for a processor so far; 0 if the kernel does not count that.
    private static func secondsInRunQueue() -> Double {
        let fields = HostFiles.text("/proc/thread-self/schedstat")?.split(separator: " ")
        return (fields?.dropFirst().first.flatMap { Double($0) } ?? 0) / 1e9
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
    /// Whether it says only that something had not happened when its time was over.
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
