/// A value that is computed once and shared by all callers; after a failure, the next caller tries again.
package actor Once<Value: Sendable> {
    private var making: Task<Value, any Error>?

    package init() {}

    /// Returns the shared value, and calls `make` only if the value is neither ready nor being computed.
    package func value(_ make: @escaping @Sendable () async throws -> Value) async throws -> Value {
        let task = making ?? Task { try await make() }
        making = task
        do {
            return try await task.value
        } catch {
            // The next caller must try again. But a new task that another caller has already started must be kept.
            if making == task { making = nil }
            throw error
        }
    }
}
