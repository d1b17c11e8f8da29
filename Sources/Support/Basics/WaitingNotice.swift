import Foundation
import Synchronization

/// Says that a command still works, from its third second until it shows progress or a prompt of its own.
package final class WaitingNotice: Sendable {
    package static let shared = WaitingNotice()

    private let timer = Mutex<(any DispatchSourceTimer)?>(nil)

    /// Begins to write a line to standard error from time to time.
    package func start(as program: String) {
        start(after: .seconds(3), every: .seconds(12)) { seconds in
            let line = "\(program): still working … \(seconds) s so far\n"
            try? FileHandle.standardError.write(contentsOf: Data(line.utf8))
        }
    }

    func start(
        after first: DispatchTimeInterval, every pause: DispatchTimeInterval,
        say: @escaping @Sendable (_ seconds: Int64) -> Void
    ) {
        let start = ContinuousClock.now
        timer.withLock { timer in
            // A timer and not a task, since the command may keep all of Swift's threads busy.
            let source = DispatchSource.makeTimerSource(queue: DispatchQueue(label: "waiting"))
            source.schedule(deadline: .now() + first, repeating: pause)
            source.setEventHandler { [self] in
                self.timer.withLock { if $0 != nil { say(start.duration(to: .now).components.seconds) } }
            }
            source.resume()
            timer = source
        }
    }

    /// Ends the notices; none is written after this call has returned.
    package func stop() { timer.withLock { $0.take()?.cancel() } }
}
