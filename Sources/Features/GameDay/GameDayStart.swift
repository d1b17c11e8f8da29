import DrillManifest
package import Evidence
import Foundation
import Machines

/// Decides whether to resume the last game day or to begin a new one, and says why.
package struct GameDayStart: Sendable {
    /// The game day to be held.
    package let state: GameDayState
    /// The reason, for the person who started it; nil if there was no earlier game day.
    package let reason: String?

    /// How long after its start a game day can be resumed, in seconds.
    ///
    /// Half a game day from last month must not count for this month's.
    static let timeout = 3 * 24 * 3600.0

    /// Compares the last game day with the present state of the checkout, and decides.
    ///
    /// - Throws: `DrillError` if the last one still runs, since two at once would share its verdicts.
    package init(
        after last: GameDayState?, binding: GameDayBinding, isNew: Bool = false, now: Timestamp = .now
    ) throws {
        let fresh = GameDayState(binding: binding, started: now)
        guard let last, last.finished == nil else {
            state = fresh
            reason = last.map { "the game day \($0.id) has finished, so a new one starts" }
            return
        }
        if let running = last.running, running.isAlive {
            throw DrillError(
                "the game day \(last.id) still runs as process \(running.pid)",
                next: "wait until it finishes, or stop it with: kill -INT \(running.pid)")
        }
        let changed = binding.differences(from: last.binding)
        let obstacle: String? =
            if isNew {
                "not resumed, as asked"
            } else if !changed.isEmpty {
                "not resumed after changes to \(changed.joined(separator: ", "))"
            } else if now.date.timeIntervalSince(last.started.date) > Self.timeout {
                "not resumed: it began more than 3 days ago"
            } else {
                nil
            }
        if let obstacle {
            state = fresh
            reason = "the game day \(last.id) is \(obstacle)"
        } else {
            var resumed = last
            resumed.running = nil
            state = resumed
            reason = "resuming the game day \(last.id)"
        }
    }
}
