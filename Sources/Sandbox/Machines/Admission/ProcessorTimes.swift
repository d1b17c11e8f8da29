import Boundary

/// How long the host's processors have worked and idled since its boot (proc_stat(5)).
package struct ProcessorTimes: Sendable {
    private let busy: Double
    private let idle: Double
    package let cores: Int

    package static func current() -> ProcessorTimes { ProcessorTimes(HostFiles.text("/proc/stat") ?? "") }

    init(_ stat: String) {
        let lines = stat.split(separator: "\n").filter { $0.hasPrefix("cpu") }
        // The fields are user, nice, system, idle, iowait, irq, softirq and steal. The first line has their sums.
        let ticks = lines.first?.split(separator: " ").compactMap { Double($0) }.prefix(8) ?? []
        idle = ticks.dropFirst(3).prefix(2).reduce(0, +)
        busy = ticks.reduce(0, +) - idle
        cores = max(1, lines.count - 1)
    }

    /// How many cores were busy on average since an earlier reading.
    package func busyCores(since earlier: ProcessorTimes) -> Double {
        let worked = busy - earlier.busy
        return worked > 0 ? Double(cores) * worked / (worked + idle - earlier.idle) : 0
    }
}
