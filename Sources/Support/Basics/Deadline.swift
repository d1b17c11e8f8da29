/// Runs `body` and cancels it at the deadline; nil means that the deadline came first.
///
/// It returns only when `body` has ended, so `body` must heed cancellation. Cancelling the caller throws
/// `CancellationError`.
package func withDeadline<Value: Sendable>(
    _ limit: Duration, _ body: @escaping @Sendable () async throws -> Value
) async throws -> Value? {
    try await withThrowingTaskGroup(of: Value?.self) { group in
        group.addTask { try await body() }
        group.addTask {
            try await Task.sleep(for: limit)
            return nil
        }
        defer { group.cancelAll() }
        guard let first = try await group.next() else { return nil }
        return first
    }
}
