import Evidence
import Synchronization
import Testing

@testable import DrillEngine

/// What a run says while its cases run.
struct ReporterTests {
    private final class Written: Sendable {
        let text = Mutex("")
        func take() -> String {
            text.withLock { text in
                defer { text = "" }
                return text
            }
        }
    }

    private let written = Written()

    private func reporter(_ level: Reporter.Level = .normal, columns: Int? = nil, color: Bool = false)
        -> Reporter
    {
        let screen = Screen(
            size: { columns.map { ($0, 24) } }, takesColor: color,
            write: { [written] more in written.text.withLock { $0 += more } })
        let reporter = Reporter(on: screen)
        reporter.showCases(level)
        return reporter
    }

    @Test func `plain lines begin with the case, and a failure stays in sight`() async {
        let reporter = reporter()
        reporter.say("building")
        await reporter.showingCase("Seal / two") {
            await reporter.showingCase("Seal / one") {
                reporter.say("restoring the lab")
                reporter.say("Seal / one: confirmed")
                reporter.quote("only with --verbose", of: "Seal / one")
                reporter.endCase(as: .failed)
                reporter.endCase(as: .unproven)
            }
            reporter.endCase(as: .passed)
        }
        #expect(
            written.take() == """
                drill: building
                Seal / one: restoring the lab
                Seal / one: confirmed
                Seal / one: failed (so far 1 failed; 1 to go)
                Seal / two: passed (so far 1 passed, 1 failed)

                """)
    }

    @Test(arguments: [
        ("settling", "settling … (14 s in all)"),
        (
            "provision again … 42 s so far; no pod",
            "provision again … 42 s in this step; no pod (14 s in all)"
        ),
    ])
    func `a long silence is broken with the phase, and each time has its label`(phase: String, said: String)
        async
    {
        let reporter = reporter()
        await reporter.showingCase("Seal / one") {
            reporter.say(phase)
            _ = written.take()
            reporter.tick(at: .now + Reporter.longestSilence)
            // A busy host may add seconds.
            #expect(written.take().replacing(/\(\d+ s in/, with: "(14 s in") == "Seal / one: \(said)\n")
        }
    }

    @Test(arguments: [nil, 80]) func `a long silence before the first case is broken too`(columns: Int?) async
    {
        let reporter = reporter(columns: columns)
        await reporter.preparing("checking the runbook") {
            reporter.tick(at: .now - Reporter.longestSilence)
            #expect(written.take() == "")
            reporter.tick(at: .now + Reporter.longestSilence)
            #expect(written.take() == "drill: checking the runbook …\n")
        }
        // A command may wait for an answer now.
        reporter.tick(at: .now + Reporter.longestSilence)
        #expect(written.take() == "")
    }

    @Test(arguments: [true, false]) func `a terminal has a live line that fits, and is left clean`(
        color: Bool
    ) async {
        let reporter = reporter(columns: 40, color: color)
        await reporter.showingCase("Seal / one") {
            reporter.say(String(repeating: "long ", count: 20))
            let text = written.take()
            #expect(text.contains("\u{1B}[36m") == color)
            let lines = text.replacing(/\u{1B}\[[?0-9]*[a-zA-Z]|\r/, with: "").split(separator: "\n")
            #expect(lines.contains { $0.hasPrefix("Seal / one ") && $0.hasSuffix("…") && $0.count < 40 })
        }
        #expect(written.take().hasSuffix("\r\u{1B}[2A\u{1B}[J"))
    }

    @Test(arguments: [
        (Reporter.Level.quiet, "drill: no lab\n"), (.verbose, "A: step\nA: | one\nA: | two\ndrill: no lab\n"),
    ])
    func `each level says errors`(level: Reporter.Level, said: String) async {
        let reporter = reporter(level)
        await reporter.showingCase("A") {
            reporter.say("step")
            reporter.quote("one\ntwo\n", of: "A")
            reporter.tell("no lab")
        }
        #expect(written.take() == said)
    }

    @Test(arguments: [Reporter.Level.brief, .normal])
    func `without a terminal, a change says what it does as a drill does`(level: Reporter.Level) async {
        let reporter = reporter(level)
        await reporter.showingCase("A") { reporter.say("applying") }
        #expect(written.take() == "A: applying\n")
    }
}
