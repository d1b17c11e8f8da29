import Boundary
import EmbeddedPython
import Foundation

/// When a schedule fires in three fixed years, so that no verdict depends on today's date.
package struct Timetable: Decodable, Sendable {
    /// The programs that read cron's five fields, each in its own way.
    package enum Scheduler: String, Sendable, CaseIterable {
        case cron, kubernetes
    }

    /// The number of days in the three years; it must match `cron_times.py` and `timers.py`.
    private static let dayCount = 3 * 365
    private static let minutesPerDay = 24 * 60

    /// The days on which the schedule fires, counted from the first day of the three years.
    let days: Set<Int>
    /// The minutes since midnight at which it fires on each of those days.
    let minutes: [Int]
    /// The seconds between two runs, if it has no calendar, as with `@every 24h`.
    let interval: Double?

    /// Reads schedules as their scheduler does; one that it would refuse is left out.
    package static func of(_ schedules: Set<String>, for scheduler: Scheduler) async throws -> [String:
        Timetable]
    {
        guard !schedules.isEmpty else { return [:] }
        let program = Python.Components.cron_times
        let result = try await HostCommand.run(
            ["/usr/bin/python3", "-I", "-c", program, scheduler.rawValue] + schedules,
            deadline: .seconds(120),
            outputLimit: 64 << 20)
        guard result.succeeded else {
            throw DrillError(
                String(result.errorText.split(separator: "\n").last ?? "the reader of schedules has failed"))
        }
        return try JSONDecoder().decode([String: Timetable].self, from: Data(result.text.utf8))
    }

    /// Says why a schedule with this timetable never fires; nil if it does fire.
    package func whyNeverFires(_ schedule: String) -> String? {
        guard interval == nil, days.isEmpty || minutes.isEmpty else { return nil }
        let hint =
            schedule.contains("-") ? "; a range that runs backwards is empty, and `sun` is the first day" : ""
        return "no \(days.isEmpty ? "day" : "time of day") matches `\(schedule)`\(hint)"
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
        let byCalendar = 60 * Double(max(longest, dayCount * minutesPerDay - previous))
        return timetables.compactMap(\.interval).reduce(byCalendar, min)
    }
}
