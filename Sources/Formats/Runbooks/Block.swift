import Basics

/// A shell block of a runbook.
package struct Block: Sendable, Hashable {
    /// The file's name for messages.
    package let file: String
    /// The language as the fence names it; empty if it names none.
    package let language: String
    /// The script: the block's lines without their Markdown indentation, each ended by LF.
    package let script: String
    /// The Markdown line of the script's first line.
    package let firstLine: Int
    /// The Markdown line of the script's last line.
    package let lastLine: Int
    /// The script before values and machine names were substituted; nil if that changed nothing.
    package var written: String?
    /// The placeholders that the settings have a value for, as they are spelt.
    var settled: [String] = []

    /// The languages whose blocks run under the standard reading.
    static let languages: Set<String> = ["sh", "bash", "shell"]

    /// The placeholders in the script that have no value, in order, repeated ones included.
    ///
    /// The grammar is that of `PlaceholderScan`.
    var placeholders: [Placeholder] {
        let found = PlaceholderScan(script).found.filter(\.isWellFormed)
        guard !found.isEmpty else { return [] }
        let isOpen = openness()
        return found.filter { isOpen($0.range) }.map {
            Placeholder(name: $0.name, line: firstLine + $0.lineOffset)
        }
    }

    /// How likely it is that a text is a placeholder.
    enum Likelihood {
        /// Bash could not run the text as written.
        case certain
        case likely
        /// The text may well be meant literally.
        case possible
        /// Only its capital letters suggest a placeholder.
        case slight
    }

    /// The placeholders without a value that are not written as `<name>`, such as `<NODE>` or `your-server`.
    func standIns(wording: Wording) -> [(text: String, line: Int, likelihood: Likelihood)] {
        let found = wording.standIns(script) { Self.standIns(in: $0, wording: wording) }
        guard !found.isEmpty else { return [] }
        let parsed = ShellScript(script)
        let isOpen = openness()
        // A machine may well be called `your-server`.
        return found.filter { isOpen($0.0) && wording.machines[parsed.text($0.0)] == nil }.map {
            (parsed.text($0.0), firstLine + parsed.line(at: $0.0.lowerBound), $0.1)
        }
    }

    private static func standIns(in script: String, wording: Wording) -> [(Range<Int>, Likelihood)] {
        let parsed = ShellScript(script)
        let bracketed = PlaceholderScan(script).found
        var found: [(Range<Int>, Likelihood)] = bracketed.filter { !$0.isWellFormed }.map {
            ($0.range, .certain)
        }
        var taken = Set(bracketed.flatMap(\.range))
        for range in StandIn.ranges(in: parsed.bytes) where !taken.contains(range.lowerBound) {
            found.append((range, parsed.bytes[range].allSatisfy(\.isASCII) ? .likely : .possible))
        }
        taken.formUnion(found.flatMap(\.0))
        found += StandIn.doubtful(in: parsed, beginnings: wording.languages.flatMap(\.placeholders))
            .filter { taken.isDisjoint(with: $0) }.map { ($0, .possible) }
        taken.formUnion(found.flatMap(\.0))
        return found
            + StandIn.capitals(in: parsed).filter { taken.isDisjoint(with: $0) }.map { ($0, .slight) }
    }

    /// Returns a test for whether a range of the script is outside comments and has no value from the settings.
    private func openness() -> (Range<Int>) -> Bool {
        let parsed = ShellScript(script)
        let covered = Set(
            Replacement(settled.map { ($0, $0) }, of: .placeholder).matches(in: parsed.bytes).flatMap(\.range)
        )
        return { !covered.contains($0.lowerBound) && !parsed.isInComment($0.lowerBound) }
    }

    /// The script's lines with their Markdown line numbers.
    var numberedLines: [(line: Int, text: Substring)] {
        script.split(separator: "\n", omittingEmptySubsequences: false).enumerated().map {
            (firstLine + $0.offset, $0.element)
        }
    }

    /// A range of the block's lines, counted from 0, as a new block.
    func part(_ lines: ClosedRange<Int>) -> Block { parts()(lines) }

    /// Returns ``part(_:)`` as a function that does not read the whole block again for each part.
    func parts() -> (ClosedRange<Int>) -> Block {
        let parsed = ShellScript(script)
        let parsedAsWritten = written.map { ShellScript($0) }
        return { lines in
            let before = parsedAsWritten?.text(ofLines: lines)
            let now = parsed.text(ofLines: lines)
            return Block(
                file: file, language: language, script: now, firstLine: firstLine + lines.lowerBound,
                lastLine: firstLine + lines.upperBound, written: before == now ? nil : before,
                settled: settled)
        }
    }

    /// The block's lines from `offset` on, counted from 0; nil if they have no command.
    func rest(from offset: Int) -> Block? {
        guard offset <= lastLine - firstLine else { return nil }
        let rest = part(offset...lastLine - firstLine)
        return ShellScript(rest.script).statements.isEmpty ? nil : rest
    }

    func replacing(script: String) -> Block {
        Block(
            file: file, language: language, script: script, firstLine: firstLine, lastLine: lastLine,
            written: written, settled: settled)
    }
}
