import Ledger

/// The times that one thing took in repeated measurements, in seconds.
struct Samples: Sendable {
    private(set) var seconds: [Double] = []

    var count: Int { seconds.count }
    var best: Double { seconds.min() ?? 0 }
    var worst: Double { seconds.max() ?? 0 }

    var median: Double { seconds.median ?? 0 }

    mutating func note(_ duration: Duration) { seconds.append(duration / .seconds(1)) }

    /// A row of the bench's table: the name, the count, the median, the best and the worst.
    func cells(_ name: String) -> [String] {
        guard !seconds.isEmpty else { return [name, "0", "-", "-", "-"] }
        return [name, "\(count)"] + [median, best, worst].map { "\(hundredths($0)) s" }
    }
}
