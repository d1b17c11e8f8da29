import Dispatch
import DrillManifest
package import Evidence
import Synchronization

/// Tells the operator what this process is doing; answers, such as the table of verdicts, do not go through it.
///
/// At a terminal each running case has one live line. Elsewhere its lines are printed as they come, and begin with its
/// name.
package final class Reporter: Sendable {
    /// How much the reporter prints.
    package enum Level: Sendable {
        /// Errors only.
        case quiet
        /// A case has its live line at a terminal. Elsewhere, it prints a line only every few minutes.
        case brief
        case normal
        /// Also what each step of the runbook has printed; at a terminal, every line stays.
        case verbose
    }

    package static let shared = Reporter(on: Screen(for: .current))

    /// The longest time without a line during a run; the next tick may be a second later.
    static let longestSilence = Duration.seconds(65)

    /// The pauses between reminders at the level `brief`; the last pause repeats.
    ///
    /// Some CI services end a job that is silent for 10 minutes.
    private static let briefSilences: [Duration] = [.seconds(120), .seconds(240), .seconds(480)]

    /// The case that a task works for.
    @TaskLocal private static var currentCase: Int?

    private struct State {
        var screen: Screen
        var program = "drill"
        var level = Level.normal
        var showsCases = false
        var board = CaseBoard()
        /// A description of the run's work before the first case begins.
        var preparation: String?
        var lastLine = ContinuousClock.now
        /// How often a line has ended a long silence.
        var reminders = 0
        var ticker: (any DispatchSourceTimer)?
    }

    private let state: Mutex<State>

    init(on screen: sending Screen) { state = Mutex(State(screen: screen)) }

    /// Sets the name that begins each line which is about no case.
    package func speak(as program: String) { state.withLock { $0.program = program } }

    /// Shows the cases from now on; commands that print their own account of them do not call this.
    package func showCases(_ level: Level = .normal) {
        state.withLock { state in
            state.level = level
            state.showsCases = true
            guard state.ticker == nil else { return }
            // Not a task, so that the time goes on while the cooperative pool is busy.
            let ticker = DispatchSource.makeTimerSource(queue: .global())
            ticker.schedule(deadline: .now() + 1, repeating: 1)
            ticker.setEventHandler { [weak self] in self?.tick(at: .now) }
            ticker.resume()
            state.ticker = ticker
        }
    }

    /// The level that was asked for.
    package var level: Level { state.withLock(\.level) }

    /// Prints an error or an instruction, at every level.
    package func tell(_ line: String) {
        state.withLock { Self.show(["\($0.program): \(line.withoutControls)"], in: &$0) }
    }

    /// Reports progress; what a case's task says becomes that case's phase.
    package func say(_ line: String) {
        let line = line.withoutControls
        state.withLock { state in
            guard state.level != .quiet else { return }
            guard let id = Self.currentCase, let titled = state.board.note(line, of: id, at: .now) else {
                return Self.show(["\(state.program): \(line)"], in: &state)
            }
            let isKept = state.level == .verbose || state.level == .normal && state.screen.size() == nil
            Self.show(isKept ? [titled] : [], in: &state)
        }
    }

    /// Prints what a step has printed, if that was asked for; the caller has taken the secrets out.
    func quote(_ output: @autoclosure () -> String, of title: String) {
        guard state.withLock({ $0.level == .verbose }) else { return }
        let lines = output().split(whereSeparator: \.isNewline).map { "\(title): | \($0)".withoutControls }
        state.withLock { Self.show(lines, in: &$0) }
    }

    /// Runs work that comes before the first case; `words` are said only if it is silent for long.
    package nonisolated(nonsending) func preparing<Value>(_ words: String, _ body: () async throws -> Value)
        async rethrows -> Value
    {
        state.withLock { $0.preparation = words }
        defer { state.withLock { $0.preparation = nil } }
        return try await body()
    }

    /// Runs work that a case needs; at the level `brief`, it has a live line as a case does.
    ///
    /// - Parameter log: The file with the lines that were not kept; it is named if the work fails.
    nonisolated(nonsending) func showingPreparation<Value>(
        of title: String, logged log: String? = nil, _ body: () async throws -> Value
    ) async throws -> Value {
        guard level == .brief else { return try await body() }
        do { return try await showingCase(title, body) } catch  where log != nil && !Task.isCancelled {
            tell("the lab of \(title) could not be built; the details are in \(log ?? "")")
            throw error
        }
    }

    /// Runs `body` as a case that is shown, until it ends or calls ``endCase(as:)``.
    nonisolated(nonsending) func showingCase<Value>(_ title: String, _ body: () async throws -> Value)
        async rethrows -> Value
    {
        let id = state.withLock { $0.showsCases ? $0.board.add(title.withoutControls) : nil }
        defer { end(id, as: nil) }
        return try await Self.$currentCase.withValue(id) { try await body() }
    }

    /// Reports the result of this task's case, and the tally of the run.
    package func endCase(as result: Verdict.Result) { end(Self.currentCase, as: result) }

    private func end(_ id: Int?, as result: Verdict.Result?) {
        state.withLock { state in
            guard let id, let title = state.board.remove(id, counting: result), state.level != .quiet else {
                return
            }
            let line = result.map { result in
                "\(title): \(state.screen.painted(result.rawValue, result.color)) (so far \(state.board.tally))"
            }
            Self.show(state.level == .brief ? [] : [line].compactMap(\.self), in: &state)
        }
    }

    /// Updates the times in the live lines; without live lines, prints the current activity after a long silence.
    func tick(at now: ContinuousClock.Instant) {
        state.withLock { state in
            guard state.level != .quiet else { return }
            let briefSilence = Self.briefSilences[min(state.reminders, Self.briefSilences.count - 1)]
            let silence = state.level == .brief ? briefSilence : Self.longestSilence
            let isOverdue = state.lastLine.duration(to: now) >= silence
            guard !state.board.isEmpty else {
                guard isOverdue, let words = state.preparation else { return }
                return Self.show(["\(state.program): \(words) …"], in: &state)
            }
            guard state.screen.size() == nil else { return Self.show([], in: &state) }
            guard isOverdue else { return }
            state.reminders += 1
            let running = state.board.running(at: now).prefix(state.level == .brief ? 1 : .max)
            let lines = running.map { row in "\(row.title): \(row.phase) … \(row.time) so far" }
            Self.show(
                lines.isEmpty ? ["\(state.program): waiting for a slot; \(state.board.tally)"] : lines,
                in: &state)
        }
    }

    private static func show(_ lines: [String], in state: inout State) {
        if !lines.isEmpty { state.lastLine = .now }
        state.screen.show(lines, live: liveLines(of: state))
    }

    private static func liveLines(of state: State) -> [String] {
        guard let columns = state.screen.size()?.columns, state.level != .quiet, !state.board.isEmpty else {
            return []
        }
        let running = state.board.running(at: .now)
        let screen = state.screen
        let width = min(running.map(\.title.count).max() ?? 0, columns / 2)
        let lines = running.map { title, time, phase in
            let time = String(repeating: " ", count: max(0, 11 - time.count)) + time
            let phase = phase.clipped(to: columns - width - time.count - 4)
            return
                "\(screen.painted(title.clipped(to: width).padded(to: width), "36")) \(screen.painted(time, "2"))  \(phase)"
        }
        return lines + [screen.painted(state.board.tally, "2")]
    }
}

extension String {
    fileprivate func clipped(to width: Int) -> String {
        count > width ? prefix(Swift.max(0, width - 1)) + "…" : self
    }
}
