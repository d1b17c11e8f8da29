import Boundary
import EmbeddedPython
import Foundation

/// When a schedule fires in three fixed years, so that no verdict depends on today's date.
package struct Timetable: Decodable, Sendable {
    /// As in `cron_times.py` and `timers.py`.
    private static let dayCount = 3 * 365
    private static let minutesPerDay = 24 * 60

    /// Counted from the first day of those years.
    package let days: Set<Int>
    /// The minutes since midnight at which it fires on each of those days.
    let minutes: [Int]

    /// Asks the host's cron library; a schedule that it cannot read is left out.
    package static func of(cronSchedules schedules: Set<String>) async throws -> [String: Timetable] {
        guard !schedules.isEmpty else { return [:] }
        let program = Python.Components.cron_times
        let result = try await HostCommand.run(
            ["/usr/bin/python3", "-I", "-c", program] + schedules, deadline: .seconds(120),
            outputLimit: 64 << 20)
        guard result.succeeded else {
            throw DrillError(
                String(result.errorText.split(separator: "\n").last ?? "the cron library has failed"))
        }
        return try JSONDecoder().decode([String: Timetable].self, from: Data(result.text.utf8))
    }

    /// The longest time in which none of them fires, in seconds.
    package static func longestPause(of timetables: [Timetable]) -> Double {
        var longest = 0
        var previous = 0
        // Days on which the same schedules fire have the same first and last minute, and the same pauses between those.
        var spans: [[Int]: ClosedRange<Int>] = [:]
        for day in 0..<dayCount {
            let firing = timetables.indices.filter { timetables[$0].days.contains(day) }
            if spans[firing] == nil {
                let minutes = firing.flatMap { timetables[$0].minutes }.sorted()
                for (earlier, later) in zip(minutes, minutes.dropFirst()) {
                    longest = max(longest, later - earlier)
                }
                if let first = minutes.first, let last = minutes.last { spans[firing] = first...last }
            }
            guard let span = spans[firing] else { continue }
            longest = max(longest, day * minutesPerDay + span.lowerBound - previous)
            previous = day * minutesPerDay + span.upperBound
        }
        return 60 * Double(max(longest, dayCount * minutesPerDay - previous))
    }
}
