import Basics
import Testing

@testable import Operator

/// What a step that has failed or has not ended says about its cause.
@Suite struct StoppedStepTests {
    private func last(_ script: String, within seconds: Int = 60) async throws -> StepRecord {
        try #require(try await Following(deadline: .seconds(seconds))(runbook(script)).steps.last)
    }

    @Test func `a timeout names its statement, and quotes the error that repeats`() async throws {
        let loop = "until ! echo \"try $((++n)): no route to host\" >&2; do sleep 0.2; done"
        let step = try await last("n=0\n\(loop)\necho never", within: 6)
        #expect(step.failedLine == 9 && !step.wasAdvancing && step.strictness == nil)
        #expect(step.facts?[1] == "it was waiting in `\(loop)`")
        #expect(
            step.facts?[2].withoutQuoteMarks.wholeMatch(of: /it kept printing `try \d+: no route to host`/)
                != nil)
    }

    @Test func `new output is progress`() async throws {
        let step = try await last(
            "for n in $(seq 999); do echo \"loaded table $n\"; sleep 0.2; done", within: 6)
        #expect(step.hasExpired && step.wasAdvancing)
    }

    @Test(arguments: [
        ("a 1m5s\n", "a 1m5s\na 1m10s\n", StepProgress.repeating("a 1m10s")),
        ("10:00:01 waiting\n", "10:00:01 waiting\n10:00:06 waiting\n", .repeating("10:00:06 waiting")),
        ("..", "....", .silent), ("begun\n", "begun\n", .silent), ("10%\r", "10%\r20%\r", .advancing),
    ])
    func `times and dots are no progress`(earlier: String, text: String, progress: StepProgress) {
        #expect(StepProgress(from: [earlier], to: [text]) == progress)
    }

    @Test func `a loop that only pipefail keeps going is told from one that would never end`() async throws {
        let status = "sealed() { echo sealed; return 2; }\n"
        let kept = try await last(status + "until sealed | grep sealed; do sleep 0.2; done", within: 4)
        #expect(kept.strictness == .pipefail(line: 9))
        let endless = try await last(status + "until sealed | grep open; do sleep 0.2; done", within: 4)
        #expect(endless.hasExpired && endless.strictness == nil)
    }

    @Test(arguments: [
        ("true\n(echo a; exit 2) | cat", Strictness?.some(.pipefail(line: 9))),
        ("answer=$(false | cat)", .pipefail(line: 8)), ("echo $nothing", .unsetVariable),
        ("echo Running | grep -v Running", .statusOfDisplay), ("(sleep 1000 &)", .leftProcesses),
        ("false", nil), ("echo a | grep -q b", nil), ("cat /none | grep -v a", nil),
        ("set -o pipefail; false | cat", nil), ("if false | cat; then :; fi\ntrue | false", nil),
    ])
    func `the strict shell is blamed only where a terminal would go on`(script: String, rule: Strictness?)
        async throws
    {
        let step = try await last(script)
        #expect(step.failedLine != nil && step.strictness == rule)
    }
}
