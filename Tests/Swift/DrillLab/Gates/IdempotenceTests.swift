import Evidence
import Testing

@testable import DrillEngine
@testable import DrillLab
@testable import FaultsAndProbes
@testable import Provisioning

struct IdempotenceTests {
    private func checks(
        changed: Int = 0, unreachable: Int = 0, failures: Int = 0, diff: String? = nil, exit: Int = 0
    ) -> [Verdict.Check] {
        var results = PlaybookResults()
        results.recap = [
            .init(host: "web", ok: 2, changed: changed, unreachable: unreachable, failures: failures)
        ]
        results.changes = diff.map { [.init(play: "Shop", task: "Stamp", hosts: ["web"], diff: $0)] } ?? []
        results.failures = [
            .init(task: "Start", host: "web", isIgnored: false, message: "no", stderr: "", details: "{}")
        ]
        return Idempotence.checks("site.yml", exit: exit, results: results, log: "")
    }

    @Test func aRunWithoutChangesHolds() {
        #expect(checks() == [.init(name: "site.yml", holds: true, seen: "web ok=2 changed=0")])
    }

    @Test func aTaskThatChangesIsNamedWithItsHostsAndDiff() {
        #expect(
            checks(changed: 1, diff: "-old\n+new\n\n") == [
                .init(
                    name: "task \"Stamp\" of site.yml", holds: false,
                    seen: "changed on web, in play \"Shop\"\n-old\n+new"),
                .init(name: "site.yml", holds: false, seen: "web ok=2 changed=1"),
            ])
    }

    @Test func theRecapDecidesEvenIfNoTaskIsFound() {
        #expect(checks(changed: 1).map(\.holds) == [false])
    }

    @Test(arguments: [
        (1, 0, 4, "web is unreachable"), (0, 1, 2, "web failed"), (0, 1, 0, "web failed"),
        (0, 0, 250, "exit status 250"),
    ])
    func aPlayThatDoesNotEndIsNoPass(unreachable: Int, failures: Int, exit: Int, why: String) {
        let found = checks(unreachable: unreachable, failures: failures, exit: exit)
        #expect(found.map(\.name) == ["site.yml"] && found.map(\.holds) == [false])
        // By the recap of the last case, a play has rescued that task.
        let task = exit == 250 ? "" : ": the task \"Start\" failed on web: no"
        #expect(found.first?.seen.hasPrefix("\(why)\(task)\n") == true)
    }

    @Test func aRunOnNoHostIsNoPass() {
        #expect(
            Idempotence.checks("site.yml", exit: 0, results: PlaybookResults(), log: "") == [
                .init(name: "site.yml", holds: false, seen: "no task ran on any host")
            ])
    }

    @Test func aLongDiffIsCut() throws {
        let diff = String(repeating: "+" + String(repeating: "x", count: 300) + "\n", count: 100)
        let lines = try #require(checks(changed: 1, diff: diff).first).seen.split(separator: "\n")
        #expect(lines.last == "… and 60 more lines")
        #expect(lines.map(\.count).max() == 201)
    }
}
