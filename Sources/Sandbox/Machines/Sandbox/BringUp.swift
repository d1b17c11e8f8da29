import Boundary
import Synchronization

/// Reports the progress of a bring-up: each step, how long it takes, and how long it took last time.
package final class BringUp: Sendable {
    private let say: @Sendable (String) -> Void
    package let timings: Timings
    package let log: @Sendable (String) -> Void
    /// The time between the reports of a running step; it must be shorter than the longest silence allowed in a run.
    private let pause: Duration

    /// Reports each line to `say`; the durations of earlier bring-ups are read from and kept in `timings`.
    package init(timings: Timings, say: @escaping @Sendable (String) -> Void) {
        self.timings = timings
        pause = .seconds(12)
        self.say = say
        log = say
    }

    /// Reports to `say` only which step runs or has failed, and the rest to `log`.
    package init(
        timings: Timings, every pause: Duration = .seconds(60), log: @escaping @Sendable (String) -> Void,
        say: @escaping @Sendable (String) -> Void
    ) {
        self.timings = timings
        self.pause = pause
        self.say = say
        self.log = log
    }

    /// Reports one line as it is.
    package func note(_ line: String) { say(line) }

    /// Reports a part of a step, such as a task of a play.
    package func detail(_ words: String) {
        log("  \(words)")
        Self.noteObstacle(words)
    }

    /// What the current task's step is waiting for.
    private final class Obstacle: Sendable { let words = Mutex<String?>(nil) }
    @TaskLocal private static var obstacle: Obstacle?
    /// The reporter of the step that the current task belongs to.
    @TaskLocal private static var current: BringUp?

    /// Reports one line, if the task belongs to a step.
    static func report(_ line: String) { current?.note(line) }

    /// Adds what the running step is waiting for to its next report; does nothing outside a step.
    package static func noteObstacle(_ words: String) {
        obstacle?.words.withLock { $0 = String(words.prefix { !$0.isNewline }.prefix(160)) }
    }

    /// Runs `body`, and every few seconds tells what it is waiting for, unless that is the same as last time.
    package static func tellingObstacles(
        _ tell: @escaping @Sendable (String) -> Void, _ body: () async throws -> Void
    )
        async throws
    {
        let obstacle = Obstacle()
        let heartbeat = Task {
            var told: String?
            while true {
                try await Task.sleep(for: .seconds(told == nil ? 4 : 10))
                guard let words = obstacle.words.withLock({ $0.take() }), words != told else { continue }
                tell(words)
                told = words
            }
        }
        defer { heartbeat.cancel() }
        try await $obstacle.withValue(obstacle, operation: body)
    }

    /// Runs one step, and reports when it begins, from time to time while it runs, and how long it took.
    package func step<Result: Sendable>(
        _ name: String, _ body: @Sendable () async throws -> Result
    ) async throws -> Result {
        let before = timings.last(name)
        say(before.map { "\(name) … (last time \($0.inWords))" } ?? "\(name) …")
        let clock = ContinuousClock()
        let start = clock.now
        let obstacle = Obstacle()
        let heartbeat = Task { [say, pause] in
            while !Task.isCancelled {
                try await Task.sleep(for: pause)
                let reason = obstacle.words.withLock { $0.take() }.map { "; \($0)" } ?? ""
                say("\(name) … \(start.duration(to: clock.now).inWords) so far\(reason)")
            }
        }
        defer { heartbeat.cancel() }
        do {
            let result = try await Self.$obstacle.withValue(obstacle) {
                try await Self.$current.withValue(self) { try await body() }
            }
            let taken = start.duration(to: clock.now)
            timings.record(name, taken)
            log("\(name): done in \(taken.inWords)")
            return result
        } catch {
            say("\(name): failed after \(start.duration(to: clock.now).inWords)")
            throw error
        }
    }
}
