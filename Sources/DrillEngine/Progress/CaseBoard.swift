import Evidence

/// The cases of this process: what each one is doing, and what came of those that have ended.
struct CaseBoard {
    private struct Row {
        let id: Int
        let title: String
        /// The case's last progress message, and the time of its first; nil while the case waits for its turn.
        var phase: (words: String, since: ContinuousClock.Instant)?
    }

    private var rows: [Row] = []
    private var results: [Verdict.Result] = []
    private var lastID = 0

    var isEmpty: Bool { rows.isEmpty }

    /// Adds a case that waits for its turn.
    mutating func add(_ title: String) -> Int {
        lastID += 1
        rows.append(Row(id: lastID, title: title))
        return lastID
    }

    /// Takes a line as a case's phase, and returns it with the case's title in front; nil if the case has ended.
    mutating func note(_ line: String, of id: Int, at now: ContinuousClock.Instant) -> String? {
        guard let index = rows.firstIndex(where: { $0.id == id }) else { return nil }
        let title = rows[index].title
        let words = String(line.trimmingPrefix("\(title): "))
        rows[index].phase = (words, rows[index].phase?.since ?? now)
        return "\(title): \(words)"
    }

    /// Takes a case off the board, and returns its title; nil if it has ended before.
    mutating func remove(_ id: Int, counting result: Verdict.Result?) -> String? {
        guard let index = rows.firstIndex(where: { $0.id == id }) else { return nil }
        if let result { results.append(result) }
        return rows.remove(at: index).title
    }

    /// The state of the run, as in `11 passed, 1 failed; 28 to go`.
    var tally: String {
        let counts = Verdict.Result.allCases.filter(results.contains).map { kind in
            "\(results.count { $0 == kind }) \(kind.rawValue)"
        }
        // "0 to go" is not printed, because with `--no-parallel` later cases are not on the board yet.
        return [counts.joined(separator: ", "), rows.isEmpty ? "" : "\(rows.count) to go"]
            .filter { !$0.isEmpty }.joined(separator: "; ")
    }

    /// The cases that no longer wait, each with its time in whole seconds.
    func running(at now: ContinuousClock.Instant) -> [(title: String, time: String, phase: String)] {
        rows.compactMap { row in
            row.phase.map { phase in
                let seconds = Int(phase.since.duration(to: now).seconds)
                return (row.title, seconds < 60 ? "\(seconds) s" : Double(seconds).asTime, phase.words)
            }
        }
    }
}
