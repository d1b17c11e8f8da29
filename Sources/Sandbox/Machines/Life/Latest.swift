import Synchronization

/// Remembers the last message, so that it is not repeated.
final class Latest<Value: Sendable & Equatable>: Sendable {
    private let value = Mutex<Value?>(nil)

    /// Stores a value and returns whether it differs from the last one.
    func replace(with new: Value) -> Bool {
        value.withLock { value in
            defer { value = new }
            return value != new
        }
    }
}
