import Dispatch
import Synchronization

/// Applies one function to many values, in parallel on all processors.
enum Processors {
    /// The results of `transform` for each number from 0 up to `count`, in order.
    ///
    /// - Parameter batch: how many numbers one processor takes at a time; large if each takes only microseconds.
    static func map<Value: Sendable>(
        _ count: Int, inBatchesOf batch: Int = 256, _ transform: @Sendable (Int) -> Value
    ) -> [Value] {
        let parts = Mutex<[Int: [Value]]>([:])
        DispatchQueue.concurrentPerform(iterations: (count + batch - 1) / batch) { part in
            let values = (part * batch..<min(count, (part + 1) * batch)).map(transform)
            parts.withLock { $0[part] = values }
        }
        return parts.withLock { parts in parts.sorted { $0.key < $1.key }.flatMap(\.value) }
    }
}
