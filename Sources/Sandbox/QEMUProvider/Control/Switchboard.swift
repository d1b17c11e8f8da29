import Boundary
import Machines
import Synchronization

/// Hands each message that arrives on a connection to those who wait for it.
///
/// Every wait ends exactly once: with its message, at its deadline, when it is cancelled, or when the connection is
/// lost. Whoever removes the waiter from the table resumes it.
final class Switchboard: Sendable {
    private struct Waiter {
        let matches: @Sendable (JSON) -> Bool
        let continuation: CheckedContinuation<JSON, any Error>
    }

    private struct State {
        var waiters: [Int: Waiter] = [:]
        var nextTicket = 0
        var lost: String?
        var seen = "nothing was received yet"
        var seenAt = ContinuousClock.now
        /// QEMU's first message, which it sends unasked: it may arrive before anybody waits for it.
        var greeting: JSON?
    }

    /// How a wait ends without its message.
    enum Failure: Error {
        case timedOut(lastSeen: String)
        case lost(String)
    }

    private let state = Mutex(State())

    /// Hands a message to all who wait for it, and remembers the greeting.
    func deliver(_ message: JSON) {
        let served = state.withLock { state in
            let name = message["event"].string.map { "event \($0)" }
            state.seen = name ?? (message["error"] == .null ? "an answer" : "an error")
            state.seenAt = .now
            if message["QMP"] != .null { state.greeting = message }
            let tickets = state.waiters.filter { $0.value.matches(message) }.keys
            return tickets.compactMap { state.waiters.removeValue(forKey: $0) }
        }
        for waiter in served { waiter.continuation.resume(returning: message) }
    }

    /// Remembers that a line was not JSON, for the error of a wait that times out.
    func noteNonsense(bytes: Int) {
        state.withLock { state in
            state.seen = "a line of \(bytes) bytes that is not JSON"
            state.seenAt = .now
        }
    }

    /// Fails all pending waits, and all later ones.
    func lose(_ reason: String) {
        let waiters = state.withLock { state in
            if state.lost == nil { state.lost = reason }
            defer { state.waiters = [:] }
            return state.waiters.values
        }
        for waiter in waiters { waiter.continuation.resume(throwing: Failure.lost(reason)) }
    }

    /// A number that no other wait or request on this connection has.
    func ticket() -> Int {
        state.withLock { state in
            state.nextTicket += 1
            return state.nextTicket
        }
    }

    /// Waits until a message matches: a future one, or the greeting, which may have arrived already.
    ///
    /// - Parameter registered: Called once the wait is registered, to set its deadline and send the request.
    func wait(
        ticket: Int, matches: @escaping @Sendable (JSON) -> Bool, registered: () -> Void
    ) async throws -> JSON {
        try await withTaskCancellationHandler {
            try await withCheckedThrowingContinuation { continuation in
                let ready: Result<JSON, any Error>? = state.withLock { state in
                    if let greeting = state.greeting, matches(greeting) { return .success(greeting) }
                    if let lost = state.lost { return .failure(Failure.lost(lost)) }
                    state.waiters[ticket] = Waiter(matches: matches, continuation: continuation)
                    return nil
                }
                if let ready { return continuation.resume(with: ready) }
                // If the task was cancelled before the waiter was registered, `onCancel` found nothing to remove.
                if Task.isCancelled { return fail(ticket) { _ in CancellationError() } }
                registered()
            }
        } onCancel: {
            fail(ticket) { _ in CancellationError() }
        }
    }

    /// Ends a wait at its deadline, unless it has ended already.
    func timeOut(_ ticket: Int) {
        fail(ticket) { Failure.timedOut(lastSeen: $0) }
    }

    private func fail(_ ticket: Int, _ error: (String) -> any Error) {
        let (waiter, lastSeen) = state.withLock { state in
            let ago = (ContinuousClock.now - state.seenAt).inWords
            return (state.waiters.removeValue(forKey: ticket), "last seen: \(state.seen), \(ago) ago")
        }
        waiter?.continuation.resume(throwing: error(lastSeen))
    }
}
