import StrictYAML
import TestSupport
import Testing

@testable import Runbooks

/// Whatever the readers get, they end with a result or with an error that has a line of the input.
@Suite struct AnyInputTests {
    private static let shell = [
        "ssh pi1", "ssh pi1 ", "sudo -i", "exit", "psql", "\\q", "kubectl exec -it a -- sh", "bash -c ",
        "sudo reboot",
        "echo ", "ls ", "rm -r /a", "a=", "$a", "export ", "curl http://", "10.0.0.1", "./a.sh", "tail -f a",
        "-",
        "if ", "then ", "fi", "for a in ", "while ", "do ", "done", "case ", " in ", ";;", "esac",
        "function ", "[[ ",
        "]]", "{ ", "}", "(", ")", "((", "$(", "$((", "${", "`", "'", "\"", "$'", "\\", "\\\n", "\\ ", "<<",
        "<<-",
        "END", "<<<", "<(", ">", "2>&1", "|", "&&", "&", ";", "#", "# or ", "<node>", "<A B>", "YOUR_HOST",
        "$ ",
        "me@pi1:~$ ", "root@pi2:~# ", "db=# ", "> ", " ", " ", "\t", "\n", "\n", "\n", "\n", "\r", "“", "’",
        "–",
        "\u{A0}", "\u{301}", "\u{2028}", "\u{1}", "é",
    ]
    private static let prose = [
        "## Vault is sealed", "### Step 1", "### Step 2", "# ", "**Option A**", "On pi1:", "Do not run this:",
        "If it fails:", "Or else:", "Run `ssh pi1` there.", "1. ", "- [HUMAN] ", "- [AGENT] ", "It exits 2.",
        "> ",
        "    ", "<details>", "<summary>a</summary>", "</details>", "!!! note", "=== \"A\"", ":::tip [a]",
        ":::",
        "---", "| `ls -l` | b |\n|-|-|", "<code>a b</code>", "<pre>", "```", "sudo ls", "<!-- drillctl: ",
        "-->",
        "<!-- drillctl: {run: always} -->", "<!-- drillctl: {on: pi1} -->", "<!-- drillctl: {once: a} -->",
        "<!-- drillctl: {cases: [soft]} -->", "<!-- drillctl: {manual: {minutes: 1}} -->",
        "<!-- drillctl: {values: {<node>: pi1}} -->", "\n", "\r\n", "\r",
    ]
    private static let cells = [
        "lab", "a; b", "a; a", ";", "vault", "10 min", "0 writes", "1 s", "2027-02-30", "9999-01-01", "-1 h",
        "-", "|",
        "99999999999999999999 h", "9223372036854775807 h", "1e400 s", "nan s", "inf min", "drill",
        "waived until",
        "`", "\\", "**", "<b>", "\n", "\n\n", "\r", "\u{301}", "٣ s", "",
    ]

    private func text(of pieces: [String], upTo count: Int, _ dice: inout Dice) -> String {
        (0..<Int.random(in: 1...count, using: &dice)).map { _ in dice.pick(pieces) }.joined()
    }

    private func lines(of text: String) -> ClosedRange<Int> { 1...SourceText(text).lines.count + 1 }

    @Test(arguments: UInt64(0)..<4)
    func shell(seed: UInt64) throws {
        var dice = Dice(state: seed)
        for _ in 0..<500 {
            let text = text(of: Self.shell, upTo: 30, &dice)
            let script = ShellScript(text)
            let ranges = script.commands.flatMap { [$0.range] + $0.words.map(\.range) } + script.comments
            let offsets = ranges.map(\.upperBound) + script.mistypings.map(\.offset)
            try #require(offsets.allSatisfy { $0 <= text.utf8.count }, "\(text.debugDescription)")
            try #require(
                Statement.all(in: text, firstLine: 1).allSatisfy { $0.lines.upperBound <= text.lines.count },
                "\(text.debugDescription)")
            _ = AdaptedScript(text, watch: .seconds(1))
        }
    }

    @Test(arguments: UInt64(0)..<8)
    func runbooks(seed: UInt64) throws {
        var dice = Dice(state: seed)
        var steps = 0
        for _ in 0..<40 {
            let parts = (0..<Int.random(in: 1...8, using: &dice)).map { _ in
                dice.pick([true, false])
                    ? text(of: Self.prose, upTo: 3, &dice)
                    : "```\(dice.pick(["sh", "sh", "console", "sql", ""]))\n\(text(of: Self.shell, upTo: 14, &dice))\n```"
            }
            let wild = try Wild(
                parts.joined(separator: dice.pick(["\n", "\n\n"])), dice.pick(["", Wild.wide]))
            let sections = try wild.checked().filter { $0.part != .missing }
            let found = sections.flatMap { $0.findings.map(\.line) + $0.steps.map(\.position) }
            try #require(found.allSatisfy(lines(of: wild.text).contains), "\(wild.text.debugDescription)")
            _ = RunbookReport.text(sections) + Suggestions.yaml(for: sections, of: wild.runbook)
            _ = sections.flatMap { $0.shellScripts { _ in false } }
            steps += sections.map(\.stepCount).reduce(0, +)
        }
        #expect(steps > 10, "the runbooks of seed \(seed) hardly have a step")
    }

    @Test(arguments: UInt64(0)..<4)
    func maps(seed: UInt64) throws {
        var dice = Dice(state: seed)
        var read = 0
        let waivers =
            "\n| profile | section | waived until | reason |\n|-|-|-|-|\n| lab | A | 2027-01-31 | b |\n"
        for _ in 0..<150 {
            var cells = (Wild.map + waivers).split(separator: "|", omittingEmptySubsequences: false).map(
                String.init)
            for _ in 0..<dice.pick([1, 1, 2, 5]) {
                cells[dice.pick(Array(cells.indices))] = dice.pick(Self.cells)
            }
            let text = cells.joined(separator: "|")
            do throws(RunbookError) {
                read += try RecoveryMap(text: text, name: "M.md").rows.count
            } catch {
                let found = error.problems.map { $0.line ?? 0 }
                #expect(found.allSatisfy(lines(of: text).contains), "\(error): \(text.debugDescription)")
            }
        }
        #expect(read > 5, "hardly a map of seed \(seed) can be read")
    }

    @Test func substitutionsHaveALimit() throws {
        func nested(_ levels: Int) throws -> Wild {
            try Wild(
                sh: String(repeating: "echo $(", count: levels) + "true"
                    + String(repeating: ")", count: levels))
        }
        #expect(try nested(40).isDrillable())
        #expect(try nested(41).messages(.syntax).first?.contains("limit of 40 levels") == true)
    }

    @Test func thePromptsOfABlockAndTheRowsOfAMapHaveLimits() throws {
        func prompts(_ count: Int) throws -> [String] {
            try Wild(sh: String(repeating: "psql\nselect 1;\n\\q\n", count: count), Wild.wide).messages(
                .needsPerson)
        }
        #expect(try prompts(50) == [])
        #expect(try prompts(51) == ["this block opens more than the limit of 50 prompts; split it"])

        let rows = (1...1_000).map { "| lab | A | D\($0) | a | vault | 1 min | 0 writes | | | | |\n" }
        let error = #expect(throws: RunbookError.self) {
            try RecoveryMap(text: Wild.map + rows.joined(), name: "M.md")
        }
        #expect(error?.description.contains("more than the limit of 1000 rows") == true)
    }

    /// Each of these once took memory or time that grew much faster than its size.
    @Test(arguments: [
        "```sh\na=pi1\n" + String(repeating: "a=\"$a $a\"\n", count: 60) + "ssh $a true\n```",
        "=== " + String(repeating: " ", count: 5_000) + "\"",
        String(repeating: "Look at `ls -l` and the log. ", count: 10_000),
    ])
    func growthIsInProportion(text: String) throws {
        #expect(try Wild("```sh\ntrue\n```\n\n" + text).isDrillable())
    }
}
