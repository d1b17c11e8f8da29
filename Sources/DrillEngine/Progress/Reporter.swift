import Dispatch
import DrillManifest
package import Evidence
import Synchronization

/// Prints the progress messages of this process; results, such as the table of verdicts, are printed elsewhere.
///
/// At a terminal, each running case has a live line, which is updated in place. Without a terminal, each message
/// is printed on a new line that begins with the name of its case.
package final class Reporter: Sendable {
    /// How much the reporter prints.
    package enum Level: Sendable {
        /// Prints only errors.
        case quiet
        /// At a terminal, shows one updating line for each case; elsewhere, prints a line only every few minutes.
        case brief
        /// At a terminal, shows one updating line for each case; elsewhere, prints every progress message.
        case normal
        /// Prints every progress message, even at a terminal, and also the output of each step of the runbook.
        case verbose
    }

    package static let shared = Reporter(on: Screen(for: .current))

    /// After this time without output, the reporter prints a reminder that the run is still going on.
    ///
    /// The reminder may be up to a second late, because the time is checked once a second.
    static let longestSilence = Duration.seconds(65)

    /// The pauses between the reminders that the run is still going on, at the level `brief`; the last pause repeats.
    ///
    /// No pause reaches 10 minutes, because some CI services end a job that is silent for that long.
    private static let briefSilences: [Duration] = [.seconds(120), .seconds(240), .seconds(480)]

    /// The id of the case that the current task belongs to; nil outside a case.
    @TaskLocal private static var currentCase: Int?

    private struct State {
        var screen: Screen
        var program = "drill"
        var level = Level.normal
        var showsCases = false
        var board = CaseBoard()
        /// The work in progress before the first case begins, in words; it is printed after a long silence.
        var preparation: String?
        var lastPrintedAt = ContinuousClock.now
        /// How often a reminder that cases are still running was printed; at the level `brief`, the pauses grow with it.
        var reminders = 0
        var ticker: (any DispatchSourceTimer)?

        var isAtTerminal: Bool { screen.size() != nil }

        /// The time without output after which the reporter prints a reminder that the run is still going on.
        var allowedSilence: Duration {
            guard level == .brief else { return Reporter.longestSilence }
            let pauses = Reporter.briefSilences
            return pauses[min(reminders, pauses.count - 1)]
        }
    }

    private let state: Mutex<State>

    init(on screen: sending Screen) { state = Mutex(State(screen: screen)) }

    /// Sets the program name that is printed before each message that does not belong to a case.
    package func speak(as program: String) { state.withLock { $0.program = program } }

    /// Turns on the progress display for cases; commands that print their own progress do not call this.
    package func showCases(_ level: Level = .normal) {
        state.withLock { state in
            state.level = level
            state.showsCases = true
            guard state.ticker == nil else { return }
            // A timer is used and not a task, so that the display is updated even while all of Swift's threads
            // are busy.
            let ticker = DispatchSource.makeTimerSource(queue: .global())
            ticker.schedule(deadline: .now() + 1, repeating: 1)
            ticker.setEventHandler { [weak self] in self?.tick(at: .now) }
            ticker.resume()
            state.ticker = ticker
        }
    }

    /// The level of detail that the user has chosen.
    package var level: Level { state.withLock(\.level) }

    /// Prints an error or an instruction, even if the user has chosen the level `quiet`.
    package func tell(_ line: String) {
        state.withLock { state in Self.show(["\(state.program): \(line.withoutControls)"], in: &state) }
    }

    /// Reports a progress message; inside a case, the message replaces the text of that case's line at a terminal.
    package func say(_ line: String) {
        let line = line.withoutControls
        state.withLock { state in
            guard state.level != .quiet else { return }
            guard let id = Self.currentCase, let lineWithTitle = state.board.note(line, of: id, at: .now)
            else {
                return Self.show(["\(state.program): \(line)"], in: &state)
            }
            let printsEveryMessage =
                state.level == .verbose || (state.level == .normal && !state.isAtTerminal)
            Self.show(printsEveryMessage ? [lineWithTitle] : [], in: &state)
        }
    }

    /// Prints the output of a step at the level `verbose`; the caller must remove the secrets first.
    func quote(_ output: @autoclosure () -> String, of title: String) {
        guard state.withLock({ $0.level == .verbose }) else { return }
        let lines = output().split(whereSeparator: \.isNewline).map { "\(title): | \($0)".withoutControls }
        state.withLock { Self.show(lines, in: &$0) }
    }

    /// Runs work that comes before the first case; after each long silence, prints `words` to show what is going on.
    package nonisolated(nonsending) func preparing<Value>(_ words: String, _ body: () async throws -> Value)
        async rethrows -> Value
    {
        state.withLock { $0.preparation = words }
        defer { state.withLock { $0.preparation = nil } }
        return try await body()
    }

    /// Runs work that prepares a case, such as building its lab.
    ///
    /// At the level `brief`, the progress display shows this work like a case, in one line that is updated in place.
    ///
    /// - Parameter log: The file with the full output. At the level `brief`, its path is printed if the work fails.
    nonisolated(nonsending) func showingPreparation<Value>(
        of title: String, logged log: String? = nil, _ body: () async throws -> Value
    ) async throws -> Value {
        guard level == .brief else { return try await body() }
        do {
            return try await showingCase(title, body)
        } catch {
            if let log, !Task.isCancelled {
                tell("the lab of \(title) could not be built; the details are in \(log)")
            }
            throw error
        }
    }

    /// Runs `body`, and shows it as a case in the progress display until it returns or calls ``endCase(as:)``.
    nonisolated(nonsending) func showingCase<Value>(_ title: String, _ body: () async throws -> Value)
        async rethrows -> Value
    {
        let id = state.withLock { state in state.showsCases ? state.board.add(title.withoutControls) : nil }
        defer { end(id, as: nil) }
        return try await Self.$currentCase.withValue(id) { try await body() }
    }

    /// Prints the result of the current task's case, together with the counts of all results so far.
    package func endCase(as result: Verdict.Result) { end(Self.currentCase, as: result) }

    private func end(_ id: Int?, as result: Verdict.Result?) {
        state.withLock { state in
            guard let id, let title = state.board.remove(id, counting: result), state.level != .quiet else {
                return
            }
            var lines: [String] = []
            if let result, state.level != .brief {
                let coloredResult = state.screen.painted(result.rawValue, result.color)
                lines.append("\(title): \(coloredResult) (so far \(state.board.tally))")
            }
            Self.show(lines, in: &state)
        }
    }

    /// Refreshes the progress display; a timer calls this once a second.
    ///
    /// At a terminal, this updates the running time of each case. Without a terminal, or before the first case, it
    /// prints the current activity after a long silence.
    func tick(at now: ContinuousClock.Instant) {
        state.withLock { state in
            guard state.level != .quiet else { return }
            let needsReminder = state.lastPrintedAt.duration(to: now) >= state.allowedSilence
            if state.board.isEmpty {
                guard needsReminder, let words = state.preparation else { return }
                Self.show(["\(state.program): \(words) …"], in: &state)
            } else if state.isAtTerminal {
                // There are no new lines to print. This only redraws the line of each running case.
                Self.show([], in: &state)
            } else if needsReminder {
                state.reminders += 1
                Self.show(Self.reminderLines(of: state, at: now), in: &state)
            }
        }
    }

    /// Returns the lines that say after a long silence what each running case is doing.
    ///
    /// At the level `brief`, only the first running case gets a line.
    private static func reminderLines(of state: State, at now: ContinuousClock.Instant) -> [String] {
        let running = state.board.running(at: now)
        guard !running.isEmpty else { return ["\(state.program): waiting for a slot; \(state.board.tally)"] }
        let shown = state.level == .brief ? Array(running.prefix(1)) : running
        return shown.map { one in "\(one.title): \(one.phase) … \(one.time) so far" }
    }

    /// Prints lines that stay on the screen; at a terminal, also redraws the status of the running cases below them.
    private static func show(_ lines: [String], in state: inout State) {
        if !lines.isEmpty { state.lastPrintedAt = .now }
        state.screen.show(lines, live: liveLines(of: state))
    }

    /// Returns one line for each running case, and a last line with the counts of the results.
    private static func liveLines(of state: State) -> [String] {
        guard let columns = state.screen.size()?.columns, state.level != .quiet, !state.board.isEmpty else {
            return []
        }
        // These are the terminal's codes for two text styles.
        let cyan = "36"
        let dim = "2"
        let running = state.board.running(at: .now)
        let screen = state.screen
        let longestTitle = running.map(\.title.count).max() ?? 0
        let titleWidth = min(longestTitle, columns / 2)
        let lines = running.map { one in
            let title = one.title.clipped(to: titleWidth).padded(to: titleWidth)
            let time = String(repeating: " ", count: max(0, 11 - one.time.count)) + one.time
            let phase = one.phase.clipped(to: columns - titleWidth - time.count - 4)
            return "\(screen.painted(title, cyan)) \(screen.painted(time, dim))  \(phase)"
        }
        return lines + [screen.painted(state.board.tally, dim)]
    }
}

extension String {
    /// Shortens the text to `width` characters, with `…` as the last one if something was cut off.
    fileprivate func clipped(to width: Int) -> String {
        count > width ? prefix(Swift.max(0, width - 1)) + "…" : self
    }
}
