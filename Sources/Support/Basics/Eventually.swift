import Synchronization

/// Thrown by a probe when what is waited for can no longer happen.
package struct Hopeless: Error, Sendable, CustomStringConvertible {
    /// Why waiting longer is no use.
    package var reason: String

    /// Ends a wait at once.
    package init(_ reason: String) { self.reason = reason }

    /// The reason.
    package var description: String { reason }
}

/// A wait that ended without what it waited for.
package struct WaitError: Error, Sendable, CustomStringConvertible {
    /// What was waited for.
    package var what: String
    /// How long it was waited for.
    package var waited: Duration
    /// What the probe last saw: its last error, or that it saw nothing yet.
    package var lastSeen: String
    /// Whether the wait ended early, because what was waited for could no longer happen.
    package var hopeless: Bool

    /// What, after how long, and what was last seen.
    package var description: String { explanation.sentence }
}

extension WaitError: Explained {
    package var explanation: Explanation {
        guard !hopeless else { return "gave up after \(waited.inWords) waiting until \(what): \(lastSeen)" }
        return Explanation([
            "timed out after \(waited.inWords) waiting until \(what)", "last seen: \(lastSeen)",
        ])
    }

    package var explanationWithQuotes: Explanation {
        var quoting = self
        quoting.lastSeen = lastSeen.asQuote
        return quoting.explanation
    }
}

/// The one way to wait: calls `probe` until it returns a value, for at most `within`.
///
/// The probe returns nil for "not yet". An error counts as "not yet" too, and is reported as what was last seen. Only
/// `Hopeless`, or a nested wait that ended as hopeless, ends the wait at once. A probe that runs past the deadline is
/// cancelled, so it must heed cancellation.
///
/// Do not put this behind `try?` with a closure of several statements that ends in `? () : nil`: Swift 6.3 then infers
/// an optional `Value`, and the first `nil` ends the wait.
///
/// - Throws: `WaitError`, or `CancellationError` when the waiting task is cancelled.
@discardableResult
package func eventually<Value: Sendable>(
    _ what: String,
    within: Duration,
    every: Duration = .milliseconds(50),
    _ probe: @escaping @Sendable () async throws -> Value?
) async throws -> Value {
    let clock = ContinuousClock()
    let start = clock.now
    let seen = Mutex("nothing yet")
    let found: Value? = try await withDeadline(within) {
        while true {
            do {
                if let value = try await probe() { return value }
                seen.withLock { $0 = "not yet" }
            } catch let error as Hopeless {
                throw WaitError(
                    what: what, waited: clock.now - start, lastSeen: error.reason, hopeless: true)
            } catch let error as WaitError where error.hopeless {
                throw WaitError(
                    what: what, waited: clock.now - start, lastSeen: "\(error)", hopeless: true)
            } catch {
                try Task.checkCancellation()
                seen.withLock { $0 = "\(error)" }
            }
            try await Task.sleep(for: every)
        }
    }
    guard let found else {
        throw WaitError(
            what: what, waited: clock.now - start, lastSeen: seen.withLock(\.self), hopeless: false)
    }
    return found
}
