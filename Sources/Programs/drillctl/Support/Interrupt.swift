import ArgumentParser
import Foundation
import Machines
import Synchronization

/// Turns Ctrl-C, SIGTERM and the end of the terminal into a cancellation, because `defer` does not run on signals.
enum Interrupt {
    /// Runs `body`; on a signal, cancels it, says so, and waits until it has torn down.
    ///
    /// A second Ctrl-C or SIGTERM does not wait: the machines die with this process, and the next start reaps the rest.
    /// SIGHUP may come twice without anybody's intent, since shell and kernel both report the end of a terminal.
    ///
    /// - Parameter leftovers: What is left after the teardown, in words; by default, what is left of this process's
    ///   sandboxes.
    /// - Throws: What `body` throws, or `ExitCode` 130 (SIGINT), 143 (SIGTERM) or 129 (SIGHUP).
    static func guarding<Value: Sendable>(
        _ what: String,
        leftovers: @autoclosure () -> String = OpenSandboxes.leftovers ?? "nothing is left of it",
        _ body: @escaping @Sendable () async throws -> Value
    ) async throws -> Value {
        let caught = Caught()
        // The work begins only once the listener is there; until then, a signal ends the process without a teardown.
        let (untilListening, listening) = AsyncStream.makeStream(of: Void.self)
        let work = Task {
            for await _ in untilListening {}
            return try await body()
        }
        // The same Ctrl-C may have ended the reader of this output; writing to it must not end this process too.
        signal(SIGPIPE, SIG_IGN)
        let result = await StopSignals.shared.during {
            listening.finish()
            return await work.result
        } listener: { number in
            guard caught.note(number) else {
                if number == SIGINT { StopSignals.end(by: number) }
                if number == SIGTERM { _exit(128 + number) }
                return
            }
            // Printed before the cancellation, since another thread announces the end of the teardown.
            tell("\(names[number] ?? "signal \(number)"): \(what) is being stopped …")
            work.cancel()
        }
        guard let number = caught.number else { return try result.get() }
        tell("\(what) is torn down; \(leftovers())")
        if number == SIGINT { hasSeenCtrlC.store(true, ordering: .relaxed) }
        throw ExitCode(128 + number)
    }

    /// Ends the process by SIGINT if Ctrl-C has stopped its work, so that a script which has called it stops too.
    static func passOn() {
        guard hasSeenCtrlC.load(ordering: .relaxed) else { return }
        fflush(nil)
        StopSignals.end(by: SIGINT)
    }

    private static let hasSeenCtrlC = Atomic(false)
    private static let names = [SIGINT: "Ctrl-C", SIGTERM: "SIGTERM", SIGHUP: "the terminal is gone"]
}

/// Remembers the first signal that arrived.
private final class Caught: Sendable {
    private let signal = Mutex<Int32?>(nil)

    var number: Int32? { signal.withLock { $0 } }

    /// Notes a signal; returns false if there was one before.
    func note(_ number: Int32) -> Bool {
        signal.withLock { signal in
            guard signal == nil else { return false }
            signal = number
            return true
        }
    }
}
