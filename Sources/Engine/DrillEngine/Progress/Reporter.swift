import Basics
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
        /// Like `normal`, but shows the building of a lab as a case, and leaves the results to a short table.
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
    static let longestSilence = Duration.seconds(14)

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
        var ticker: (any DispatchSourceTimer)?

        var isAtTerminal: Bool { screen.size() != nil }

        var printsEveryMessage: Bool { level == .verbose || !isAtTerminal }
    }

    private let state: Mutex<State>

    init(on screen: sending Screen) { state = Mutex(State(screen: screen)) }

    /// Sets the program name that is printed before each message that does not belong to a case.
    package func speak(as program: String) { state.withLock { $0.program = program } }

    /// Turns on the progress display for cases; commands that print their own progress do not call this.
    package func showCases(_ level: Level = .normal) {
        if level == .quiet { WaitingNotice.shared.stop() }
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

    package var level: Level { state.withLock(\.level) }

    /// Prints an error or an instruction, even if the user has chosen the level `quiet`.
    package func tell(_ line: String) {
        let line = Snapshot.original(of: line).withoutSecrets.withoutControls
        state.withLock { state in Self.show(["\(state.program): \(line)"], in: &state) }
    }

    /// Reports a progress message, as part of the current task's case if there is one.
    package func say(_ line: String) {
        let line = Snapshot.original(of: line).withoutSecrets.withoutControls
        state.withLock { state in
            guard state.level != .quiet else { return }
            if let id = Self.currentCase, let lineWithTitle = state.board.note(line, of: id, at: .now) {
                if state.printsEveryMessage {
                    Self.show([lineWithTitle], in: &state)
                } else {
                    Self.redrawRunningCases(in: &state)
                }
            } else {
                Self.show(["\(state.program): \(line)"], in: &state)
            }
        }
    }

    /// Prints lines that stay on the screen, except at the level `quiet`.
    func announce(_ lines: [String]) {
        let lines = lines.map { Snapshot.original(of: $0).withoutSecrets.withoutControls }
        state.withLock { if $0.level != .quiet { Self.show(lines, in: &$0) } }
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
        state.withLock { $0.preparation = words.withoutControls }
        defer { state.withLock { $0.preparation = nil } }
        return try await body()
    }

    /// Runs work that prepares a case, such as building its lab.
    ///
    /// At the level `brief`, the progress display shows this work like a case, in one line that is updated in place.
    ///
    /// - Parameter log: The file with the full output. At the level `brief`, its path is printed if the work fails.
    package nonisolated(nonsending) func showingPreparation<Value>(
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

    /// Removes a case from the progress display, and prints its result if it has one.
    private func end(_ id: Int?, as result: Verdict.Result?) {
        guard let id else { return }
        state.withLock { state in
            guard let title = state.board.remove(id, counting: result) else { return }
            guard state.level != .quiet else { return }
            if let result, state.level != .brief {
                let coloredResult = state.screen.painted(result.rawValue, result.color)
                Self.show(["\(title): \(coloredResult) (so far \(state.board.tally))"], in: &state)
            } else {
                Self.redrawRunningCases(in: &state)
            }
        }
    }

    /// Refreshes the progress display; a timer calls this once a second.
    func tick(at now: ContinuousClock.Instant) {
        state.withLock { state in
            guard state.level != .quiet else { return }
            let hasCases = !state.board.isEmpty
            let wasSilentTooLong = state.lastPrintedAt.duration(to: now) >= Self.longestSilence
            if hasCases, state.isAtTerminal {
                Self.redrawRunningCases(in: &state)
            } else if wasSilentTooLong {
                Self.printReminder(in: &state, at: now)
            }
        }
    }

    private static func printReminder(in state: inout State, at now: ContinuousClock.Instant) {
        if !state.board.isEmpty {
            show(reminderLines(of: state, at: now), in: &state)
        } else if let preparation = state.preparation {
            show(["\(state.program): \(preparation) …"], in: &state)
        }
    }

    private static func reminderLines(of state: State, at now: ContinuousClock.Instant) -> [String] {
        let running = state.board.running(at: now)
        guard !running.isEmpty else { return ["\(state.program): waiting for a slot; \(state.board.tally)"] }
        return running.map { one in
            // A long step reports its own time, as in `provision again … 4 min 12 s so far`.
            let phase = one.phase.replacing(/( … [^;]+) so far/) { "\($0.1) in this step" }
            return "\(one.title): \(phase)\(phase.contains("…") ? "" : " …") (\(one.time) in all)"
        }
    }

    /// Prints lines that stay on the screen; at a terminal, also redraws the status of the running cases below them.
    private static func show(_ lines: [String], in state: inout State) {
        if !lines.isEmpty { state.lastPrintedAt = .now }
        state.screen.show(lines, live: liveLines(of: state))
    }

    private static func redrawRunningCases(in state: inout State) { show([], in: &state) }

    private static func liveLines(of state: State) -> [String] {
        guard let columns = state.screen.size()?.columns else { return [] }
        guard state.level != .quiet, !state.board.isEmpty else { return [] }
        let running = state.board.running(at: .now)
        let longestTitle = running.map(\.title.count).max() ?? 0
        let titleWidth = min(longestTitle, columns / 2)
        let lines = running.map { one in
            liveLine(of: one, titleWidth: titleWidth, lineWidth: columns, on: state.screen)
        }
        return lines + [state.screen.painted(state.board.tally, Style.dim)]
    }

    private static func liveLine(
        of one: CaseBoard.RunningCase, titleWidth: Int, lineWidth: Int, on screen: Screen
    )
        -> String
    {
        let timeWidth = 11
        // Three spaces separate the columns, and one more stays free at the end of the line.
        let spacing = 4
        let title = one.title.clipped(to: titleWidth).padded(to: titleWidth)
        let time = String(repeating: " ", count: max(0, timeWidth - one.time.count)) + one.time
        let message = one.phase.clipped(to: lineWidth - titleWidth - time.count - spacing)
        return "\(screen.painted(title, Style.cyan)) \(screen.painted(time, Style.dim))  \(message)"
    }

    /// The terminal's codes for text styles.
    private enum Style {
        static let cyan = "36"
        static let dim = "2"
    }
}

extension String {
    /// Shortens the text to `width` characters, with `…` as the last one if something was cut off.
    fileprivate func clipped(to width: Int) -> String {
        count > width ? prefix(Swift.max(0, width - 1)) + "…" : self
    }
}
