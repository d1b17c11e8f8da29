import TestSupport
import Testing

@testable import Runbooks

/// Random shell scripts, made of commands that the test knows.
@Suite struct GeneratedScriptTests {
    private struct Generator {
        var dice: Dice
        /// The words of each command that was written, as its program would get them.
        var commands: [[String]] = []

        /// Each is spelled on the left, and means the text on the right.
        private static let words = [
            ("plain", "plain"), ("'a; b | c'", "a; b | c"), (#""a \"b\" # c""#, #"a "b" # c"#),
            (#"a\ b\;"#, "a b;"), ("a#b", "a#b"), ("done", "done"), ("'it'\\''s'", "it's"), ("''", ""),
            ("${x:-a b}", "$_"), ("$((1 + (2)))", "$_"), ("é\\\nè", "éè"), ("'$(no)'", "$(no)"),
            ("k=v", "k=v"),
        ]
        private static let redirections = ["", "", "", " 2>&1", " >/dev/null", " <<<'a; b'", " &>>log"]

        mutating func command(depth: Int) -> String {
            var parts = [(dice.pick(["", "A=1 "]) + "cmd", "cmd")]
            for _ in 0..<dice.pick([0, 1, 2, 3]) {
                let isNested = depth > 0 && dice.pick([true, false, false, false])
                parts.append(isNested ? ("\"$( \(list(depth: depth - 1)) )\"", "$_") : dice.pick(Self.words))
            }
            commands.append(parts.map(\.1))
            return parts.map(\.0).joined(separator: dice.pick([" ", " \\\n  "]))
                + dice.pick(Self.redirections)
        }

        mutating func compound(depth: Int) -> String {
            let inner = depth - 1
            return switch depth == 0 ? 0 : dice.pick([0, 0, 0, 1, 2, 3, 4, 5, 6]) {
            case 1: "if \(list(depth: inner)); then\n\(list(depth: inner))\nfi"
            case 2: "for x in a 'b c'; do \(list(depth: inner)); done"
            case 3: "until \(list(depth: inner))\ndo \(list(depth: inner)); done"
            case 4: "case $x in a | b) \(list(depth: inner)) ;;\n*) \(list(depth: inner)) ;; esac"
            case 5: "( \(list(depth: inner)) )"
            case 6: "{ \(list(depth: inner)); }"
            default: command(depth: depth)
            }
        }

        mutating func list(depth: Int) -> String {
            (0..<dice.pick([0, 0, 1, 2])).reduce(compound(depth: depth)) { text, _ in
                text + dice.pick(["; ", " && ", " ||\n", " | "]) + compound(depth: depth)
            }
        }

        /// One statement, with the end of its line.
        mutating func statement() -> String {
            dice.pick([true, false, false, false])
                ? command(depth: 0) + " <<'END'\nnot; a 'command\nEND\n"
                : list(depth: 2) + dice.pick(["\n", " # nor; this\n", "\n\n"])
        }
    }

    @Test(arguments: UInt64(0)..<4)
    func everyCommandIsFoundWithItsWords(block: UInt64) throws {
        for seed in block * 100..<(block + 1) * 100 {
            var generator = Generator(dice: Dice(state: seed))
            let text = (0..<3).map { _ in generator.statement() }.joined()
            let script = ShellScript(text)
            let found = script.commands.map { $0.words.map(\.text) }
            try #require(found == generator.commands, "seed \(seed):\n\(text)")
            try #require(script.statements.count == 3, "seed \(seed):\n\(text)")
        }
    }

    @Test func aScriptThatIsCutAnywhereIsStillRead() throws {
        for seed in UInt64(0)..<200 {
            var generator = Generator(dice: Dice(state: seed))
            let text = generator.statement()
            let script = ShellScript(
                String(text.prefix(Int.random(in: 0...text.count, using: &generator.dice))))
            let ranges = script.commands.flatMap { [$0.range] + $0.words.map(\.range) } + script.comments
            try #require(ranges.allSatisfy { $0.upperBound <= script.bytes.count }, "seed \(seed)")
        }
    }
}
