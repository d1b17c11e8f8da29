import Foundation
import Synchronization

/// Caches the result of a slow function for each text; the function must depend on nothing else.
package final class Memo<Value: Sendable>: Sendable {
    // Keyed by bytes, because Swift strings are equal even if they encode an accent differently.
    private let known = Mutex<[Data: Value]>([:])

    package init() {}

    package func callAsFunction(_ text: String, _ make: (String) -> Value) -> Value {
        // Data's own hash covers only its first bytes.
        let key = withUnsafeBytes(of: text.hashValue) { Data($0) } + Data(text.utf8)
        if let value = known.withLock({ $0[key] }) { return value }
        let value = make(text)
        known.withLock {
            // Limit the size, since `drillctl watch` may run for days.
            if $0.count >= 10_000 { $0.removeAll() }
            $0[key] = value
        }
        return value
    }
}
