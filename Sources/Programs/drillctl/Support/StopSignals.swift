import Basics
import Dispatch
import DrillManifest
import Foundation
import Synchronization

/// Hands Ctrl-C, SIGTERM and the end of the terminal to those who listen, or ends the process if nobody does.
///
/// The sources live as long as the process. On Linux, Dispatch installs its handler only for the first source of a
/// signal, so a source that replaced another one would get nothing.
final class StopSignals: Sendable {
    static let shared = StopSignals()

    private let listeners = Mutex<[UUID: @Sendable (Int32) -> Void]>([:])
    private let sources = Mutex<[any DispatchSourceSignal]>([])

    private init() {
        let numbers = [SIGINT, SIGTERM] + (Self.isDetached ? [] : [SIGHUP])
        sources.withLock { $0 = numbers.map { number in onSignal(number) { self.deliver(number) } } }
    }

    /// Calls `listener` with the number of each signal that arrives while `body` runs.
    func during<Value>(_ body: () async -> Value, listener: @escaping @Sendable (Int32) -> Void) async
        -> Value
    {
        let id = UUID()
        listeners.withLock { $0[id] = listener }
        defer { listeners.withLock { $0[id] = nil } }
        return await body()
    }

    private func deliver(_ number: Int32) {
        let present = listeners.withLock { Array($0.values) }
        if present.isEmpty { Self.end(by: number) }
        for listener in present { listener(number) }
    }

    /// Ends the process by the signal itself, because a shell does not stop its script for a mere exit status.
    static func end(by number: Int32) -> Never {
        signal(number, SIG_DFL)
        Snapshot.remove()
        // Dispatch threads block signals, so unblock them before `raise`.
        var none = sigset_t()
        sigemptyset(&none)
        pthread_sigmask(SIG_SETMASK, &none, nil)
        raise(number)
        // Reached only by PID 1 of a container, which the signal does not kill.
        _exit(128 + number)
    }

    /// Whether SIGHUP is ignored already, as under `nohup`, so that this process must outlive its terminal.
    private static var isDetached: Bool {
        let before = signal(SIGHUP, SIG_IGN)
        signal(SIGHUP, before)
        return unsafeBitCast(before, to: Int.self) == unsafeBitCast(SIG_IGN, to: Int.self)
    }
}
