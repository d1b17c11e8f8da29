import Foundation

/// Interrupts a process group on Ctrl-C, or when `swift test` has been ended by a signal that it does not pass on.
///
/// It does so only once, since a second Ctrl-C would cut the teardown of the labs short.
final class Interruption: @unchecked Sendable {
    /// Guards `hasHappened`.
    private let queue = DispatchQueue(label: "interruption")
    private var hasHappened = false
    private let ctrlC: any DispatchSourceSignal
    private let parentCheck: any DispatchSourceTimer

    init(ofGroup group: pid_t) {
        // This process must live until the evidence is back, even if nobody reads its output any more.
        for number in [SIGINT, SIGPIPE] { signal(number, SIG_IGN) }
        ctrlC = DispatchSource.makeSignalSource(signal: SIGINT, queue: queue)
        parentCheck = DispatchSource.makeTimerSource(queue: queue)
        let parent = getppid()
        ctrlC.setEventHandler { self.interrupt(group) }
        parentCheck.setEventHandler { if getppid() != parent { self.interrupt(group) } }
        parentCheck.schedule(deadline: .now(), repeating: 2)
        ctrlC.resume()
        parentCheck.resume()
    }

    /// Stops watching, and returns whether the group was interrupted.
    func end() -> Bool {
        ctrlC.cancel()
        parentCheck.cancel()
        return queue.sync { hasHappened }
    }

    private func interrupt(_ group: pid_t) {
        if !hasHappened { kill(-group, SIGINT) }
        hasHappened = true
    }
}
