import Boundary
import DrillManifest
import Evidence
import Foundation
import Machines
import Synchronization

/// The time that a case loses to its host, which was suspended, paused it, or was busy with other work.
///
/// Deadlines go on meanwhile, but the lab does not. So a wait that expires then says nothing about the runbook.
final class HostDelays: Sendable {
    /// A span of the case, in seconds since its start, and the share of a processor that it could get meanwhile.
    struct Delay {
        let span: ClosedRange<Double>
        let share: Double
    }

    private struct State {
        var delays: [Delay] = []
        var sampled: Double
        var expiredWait: ClosedRange<Double>?
    }

    /// With less of a processor than this, a lab is starved.
    private static let starving = 0.2
    /// A sample that is so many seconds late was paused.
    private static let pause = 3.0

    private let now: @Sendable () -> Double
    private let state: Mutex<State>

    init(now: @escaping @Sendable () -> Double, delays: [Delay] = []) {
        self.now = now
        state = Mutex(State(delays: delays, sampled: now()))
    }

    /// Takes a sample each second, for as long as this object exists.
    ///
    /// - Parameter isOwnLoad: Whether the sandbox itself keeps the processors busy, which is no excuse.
    func watch(isOwnLoad: @escaping @Sendable () -> Bool) {
        Thread.detachNewThread { [weak self] in
            var queued = Self.secondsInRunQueue()
            while self?.sample(queued: &queued, isOwnLoad: isOwnLoad) != nil {
                Thread.sleep(forTimeInterval: 1)
            }
        }
    }

    /// Notes that the case fails because a wait, which began at this second, has just expired.
    func noteExpiredWait(since began: Double) {
        state.withLock { $0.expiredWait = min(began, now())...now() }
    }

    /// Notes that the case has failed for more than a lack of time.
    func forgetExpiredWait() { state.withLock { $0.expiredWait = nil } }

    var hasExpiredWait: Bool { state.withLock { $0.expiredWait != nil } }

    /// Says how the host has taken half of the expired wait or more; nil if it has not.
    var excuse: String? {
        state.withLock(\.expiredWait).flatMap { excuse(in: $0, for: ($0.upperBound - $0.lowerBound) / 2) }
    }

    /// Says how the host has taken at least so many seconds of a span; nil if it has not.
    func excuse(in span: ClosedRange<Double>, for seconds: Double) -> String? {
        // A deadline that expires in a pause may be noticed before the next sample is taken.
        let delays = state.withLock { [now = now()] state in
            state.delays
                + (now - state.sampled > Self.pause ? [Delay(span: state.sampled...now, share: 0)] : [])
        }
        var (paused, starved) = (0.0, 0.0)
        for delay in delays {
            let part = delay.span.clamped(to: span)
            let lost = (part.upperBound - part.lowerBound) * (1 - delay.share)
            if delay.share == 0 { paused += lost } else { starved += lost }
        }
        guard paused + starved >= max(seconds, 1) else { return nil }
        return
            "the time ran out while this host was \(paused > starved ? "suspended or paused" : "busy with other work"), "
            + "which took \((paused + starved).asTime) of \((span.upperBound - span.lowerBound).asTime)"
    }

    /// What the host has taken from the span between two samples; nil if nothing.
    ///
    /// - Parameters:
    ///   - queued: For how many seconds of it the sampling thread waited for a processor.
    ///   - share: The share of a processor that the thread got at its end.
    static func delay(in span: ClosedRange<Double>, queued: Double, share: Double, isOwnLoad: () -> Bool)
        -> Delay?
    {
        // Load makes a sample late too, but only by the time in the queue. The share cannot tell the two apart, because a
        // sandbox is busy right after a pause, when all its timers expire at once.
        if span.upperBound - span.lowerBound - queued > pause { return Delay(span: span, share: 0) }
        return share < starving && !isOwnLoad() ? Delay(span: span, share: share) : nil
    }

    private func sample(queued: inout Double, isOwnLoad: () -> Bool) {
        let (share, before) = (Self.shareOfProcessor(), queued)
        queued = Self.secondsInRunQueue()
        let span = state.withLock(\.sampled)...now()
        let delay = Self.delay(in: span, queued: queued - before, share: share, isOwnLoad: isOwnLoad)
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
        let (began, before) = (ContinuousClock.now, used())
        while used() - before < 0.01 {}
        return 0.01 / began.duration(to: .now).seconds
    }
}

extension Error {
    /// Whether it says only that something had not happened when its time was over.
    var isExpiredWait: Bool {
        switch self {
        case let error as WaitError: !error.hopeless
        case let error as NotYet: error.isTimeout
        case let error as DrillError: error.isTimeout
        case let error as ControlError: error.kind == .timedOut
        default: self is Unhealthy
        }
    }
}
