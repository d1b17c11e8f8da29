import Evidence
import Testing

@testable import DrillComponents

/// The logs have the form that ansible-core 2.14 prints.
struct IdempotenceTests {
    private static let play = "\nPLAY [Serve the shop] **********\n"

    private static func recap(_ lines: String...) -> String {
        "\nPLAY RECAP **********\n"
            + lines.map { "\($0)    skipped=1    rescued=0    ignored=0   \n" }.joined()
    }

    private func checks(_ log: String, exit: Int = 0) -> [Verdict.Check] {
        Idempotence.checks("site.yml", exit: exit, log: Self.play + log)
    }

    @Test func aRunWithoutChangesHolds() {
        let log = """
            TASK [debug] **********
            ok: [web] => {
                "msg": "changed: [web]"
            }
            """
        #expect(
            checks(log + Self.recap("web      : ok=1    changed=0    unreachable=0    failed=0")) == [
                .init(name: "site.yml", holds: true, seen: "web ok=1 changed=0")
            ])
    }

    @Test func aTaskThatChangesIsNamedWithItsHostsAndDiff() {
        let log = """
            TASK [web : Write [the] stamp] **********
            ok: [db]
            --- before: /etc/stamp
            +++ after: /etc/stamp
            @@ -1,3 +1,3 @@
             TASK [x] ***
             changed: [db]
            -old
            +new

            changed: [web]
            [WARNING]: not a part of the diff

            TASK [Leave alone] **********
            ok: [web]
            """
        let recap = Self.recap(
            "db       : ok=1    changed=0    unreachable=0    failed=0",
            "web      : ok=2    changed=1    unreachable=0    failed=0")
        let seen = """
            changed on web, in play "Serve the shop"
            --- before: /etc/stamp
            +++ after: /etc/stamp
            @@ -1,3 +1,3 @@
             TASK [x] ***
             changed: [db]
            -old
            +new
            """
        #expect(
            checks(log + recap) == [
                .init(name: "task \"web : Write [the] stamp\" of site.yml", holds: false, seen: seen),
                .init(name: "site.yml", holds: false, seen: "db ok=1 changed=0, web ok=2 changed=1"),
            ])
    }

    @Test func loopsHandlersAndIgnoredFailuresAreFound() {
        let output = PlaybookOutput(
            Self.play + """
                TASK [Loop] **********
                ok: [db] => (item=x)
                changed: [web] => (item=y)
                changed: [web] => (item=z)
                TASK [Ignored] **********
                fatal: [db]: FAILED! => {"changed": true, "cmd": ["false"], "rc": 1}
                ...ignoring
                fatal: [web]: FAILED! => {"changed": false, "msg": "no"}
                ...ignoring
                TASK [Delegated] **********
                changed: [web -> localhost]
                RUNNING HANDLER [Reload] **********
                changed: [web]
                changed: [db]
                """)
        #expect(output.changes.map(\.task) == ["Loop", "Ignored", "Delegated", "Reload"])
        #expect(output.changes.map(\.hosts) == [["web"], ["db"], ["web"], ["web", "db"]])
    }

    @Test func theRecapDecidesEvenIfNoTaskIsFound() {
        let found = checks(Self.recap("web      : ok=1    changed=1    unreachable=0    failed=0"))
        #expect(found.map(\.holds) == [false])
    }

    @Test(arguments: [
        ("unreachable=1    failed=0", 4, "web is unreachable"),
        ("unreachable=0    failed=1", 2, "web failed"),
        ("unreachable=0    failed=1", 0, "web failed"), ("unreachable=0    failed=0", 250, "exit status 250"),
    ])
    func aPlayThatDoesNotEndIsNoPass(counts: String, exit: Int, why: String) {
        let log = "TASK [Start] **********\nfatal: [web]: FAILED! => {\"msg\": \"no\"}\n"
        let found = checks(log + Self.recap("web      : ok=0    changed=0    \(counts)"), exit: exit)
        #expect(found.map(\.name) == ["site.yml"] && found.map(\.holds) == [false])
        // By the recap of the last case, a play has rescued that task.
        let task = exit == 250 ? "" : ": the task \"Start\" failed on web: no"
        #expect(found.first?.seen.hasPrefix("\(why)\(task)\n") == true)
        #expect(found.first?.seen.hasSuffix("fatal: [web]: FAILED! => {\"msg\": \"no\"}") == true)
    }

    @Test func aRunOnNoHostIsNoPass() {
        #expect(
            checks("skipping: no hosts matched\n" + Self.recap()) == [
                .init(name: "site.yml", holds: false, seen: "no task ran on any host")
            ])
    }

    @Test func aLongDiffIsCut() throws {
        let diff =
            "--- before\n" + String(repeating: "+" + String(repeating: "x", count: 300) + "\n", count: 99)
        let recap = Self.recap("web      : ok=1    changed=1    unreachable=0    failed=0")
        let lines = try #require(checks("TASK [Big] ***\n\(diff)changed: [web]\n\(recap)").first).seen
            .split(separator: "\n")
        #expect(lines.last == "… and 60 more lines")
        #expect(lines.map(\.count).max() == 201)
    }
}
