import Foundation
import Synchronization

/// Remembers what a slow function has returned for each text; it must depend on nothing else.
package final class Memo<Value: Sendable>: Sendable {
    // Bytes, because two strings are also equal if they spell an accent differently.
    private let known = Mutex<[Data: Value]>([:])

    package init() {}

    package func callAsFunction(_ text: String, _ make: (String) -> Value) -> Value {
        // Data's own hash covers only its first bytes.
        let key = withUnsafeBytes(of: text.hashValue) { Data($0) } + Data(text.utf8)
        if let value = known.withLock({ $0[key] }) { return value }
        let value = make(text)
        known.withLock {
            // `drillctl watch` may run for days.
            if $0.count >= 10_000 { $0.removeAll() }
            $0[key] = value
        }
        return value
    }
}
