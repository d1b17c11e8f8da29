import Evidence

/// Tracks the cases of this process for the progress display: the running ones, and the results of finished ones.
struct CaseBoard {
    struct RunningCase {
        let title: String
        /// How long the case has run, such as `42 s`.
        let time: String
        /// The case's latest progress message.
        let phase: String
    }

    private struct Row {
        let id: Int
        let title: String
        /// The case's latest progress message, and the time of its first message; nil while the case waits to start.
        var phase: (words: String, since: ContinuousClock.Instant)?
    }

    private var rows: [Row] = []
    private var results: [Verdict.Result] = []
    private var lastID = 0

    var isEmpty: Bool { rows.isEmpty }

    mutating func add(_ title: String) -> Int {
        lastID += 1
        rows.append(Row(id: lastID, title: title))
        return lastID
    }

    /// Records a progress message of a case, and returns it with the case's title in front; nil if the case has
    /// ended.
    mutating func note(_ line: String, of id: Int, at now: ContinuousClock.Instant) -> String? {
        guard let index = rows.firstIndex(where: { $0.id == id }) else { return nil }
        let title = rows[index].title
        // The message may already begin with the title, which must not appear twice.
        let message = String(line.trimmingPrefix("\(title): "))
        let startOfCase = rows[index].phase?.since ?? now
        rows[index].phase = (words: message, since: startOfCase)
        return "\(title): \(message)"
    }

    /// Removes a case and counts its result; returns its title, or nil if the case was already removed.
    mutating func remove(_ id: Int, counting result: Verdict.Result?) -> String? {
        guard let index = rows.firstIndex(where: { $0.id == id }) else { return nil }
        if let result { results.append(result) }
        return rows.remove(at: index).title
    }

    /// The state of the run, as in `11 passed, 1 failed; 28 to go`.
    var tally: String {
        var counts: [String] = []
        for result in Verdict.Result.allCases {
            let count = results.count { $0 == result }
            if count > 0 { counts.append("\(count) \(result.rawValue)") }
        }
        var parts: [String] = []
        if !counts.isEmpty { parts.append(counts.joined(separator: ", ")) }
        // Never print "0 to go": with `swift test --no-parallel`, later cases are not known yet.
        if !rows.isEmpty { parts.append("\(rows.count) to go") }
        return parts.joined(separator: "; ")
    }

    func running(at now: ContinuousClock.Instant) -> [RunningCase] {
        rows.compactMap { row in
            guard let phase = row.phase else { return nil }
            let seconds = Int(phase.since.duration(to: now).seconds)
            let time = seconds < 60 ? "\(seconds) s" : Double(seconds).asTime
            return RunningCase(title: row.title, time: time, phase: phase.words)
        }
    }
}
