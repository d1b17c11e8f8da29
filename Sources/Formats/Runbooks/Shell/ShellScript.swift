import Basics

/// The commands of a script, as far as they can be told without running it.
///
/// This type does not check syntax; bash does. It finds command words, statement ends and comments in any text, and needs no
/// subprocess, because the gate reads runbooks too.
struct ShellScript {
    struct Word {
        /// The word without its quotes; expansions stay in it.
        let text: String
        /// Offsets into the script's UTF-8.
        let range: Range<Int>

        /// Whether the word's value is known before the script runs.
        var isLiteral: Bool { !text.utf8.contains { $0.isOne(of: "$*") || $0 == ShellScript.mask } }
    }

    /// A simple command.
    struct Command {
        var assignments: [Word] = []
        var words: [Word] = []
        /// The files that it reads with `<` or writes with `>`.
        var redirections: [Word] = []
        /// Its offsets, with its redirections.
        var range = 0..<0
        /// Whether a pipe or a redirection feeds it, or may feed the loop around it.
        var hasInput = false
        var isInSubshell = false
        /// Whether `|`, `&&` or `||` joins it to the command before.
        var isJoined = false
        /// Whether it is the condition of a `while`.
        var isLoopCondition = false
        /// The offset after the `&` that sends it to the background.
        var backgroundEnd: Int?
        /// Whether this is the only command of its statement.
        var isAlone = false
    }

    /// The input that the shell reads before it runs anything: one line, or several if the command continues.
    struct Statement {
        /// Counted from 0.
        let lines: ClosedRange<Int>
        /// Indices into `commands`.
        let commands: Range<Int>
    }

    /// Stands in for the bytes of a placeholder, which a shell would take for redirections and several words.
    static let mask: UInt8 = 1

    let bytes: [UInt8]
    let commands: [Command]
    /// All but blank lines and comments.
    let statements: [Statement]
    let comments: [Range<Int>]
    /// The names of the functions that it defines.
    let functions: Set<String>
    /// The words after each `for`: the variable, `in` and its values.
    let loops: [[Word]]
    /// Whether it redirects output to a file.
    let writesFile: Bool
    /// The first words of its commands.
    let programs: Set<String>
    /// The mistyped characters outside its quotes, in order.
    let unquotedMistypings: [Mistyping]
    /// The offset from which on substitutions are nested too deeply to be read.
    let tooDeep: Int?
    private let lineStarts: [Int]

    /// A cache by script text, since every check of every case scans the same blocks.
    private static let scanned = Memo<ShellScript>()

    init(_ script: String) { self = Self.scanned(script, ShellScript.init(scanning:)) }

    private init(scanning script: String) {
        let bytes = Array(script.utf8)
        var masked = bytes
        for range in PlaceholderScan(script).found.map(\.range) + StandIn.ranges(in: bytes) {
            masked.replaceSubrange(range, with: repeatElement(Self.mask, count: range.count))
        }
        var scanner = ShellScanner(masked)
        scanner.scan()
        let starts = [0] + bytes.places(of: 0x0A).map { $0 + 1 }
        self.bytes = bytes
        lineStarts = starts
        commands = scanner.commands
        comments = scanner.comments
        functions = scanner.functions
        loops = scanner.loops
        writesFile = scanner.writesFile
        programs = Set(scanner.commands.compactMap(\.words.first?.text))
        unquotedMistypings = scanner.mistypings.sorted { $0.offset < $1.offset }
        tooDeep = scanner.tooDeep
        statements = scanner.statements.map { range, commands in
            let first = Self.line(at: range.lowerBound, starts)
            return Statement(
                lines: first...max(first, Self.line(at: range.upperBound - 1, starts)), commands: commands)
        }
    }

    /// The line of an offset, counted from 0.
    func line(at offset: Int) -> Int { Self.line(at: offset, lineStarts) }

    /// The text of some lines, counted from 0, each ended by LF.
    func text(ofLines lines: ClosedRange<Int>) -> String {
        guard lines.lowerBound < lineStarts.count else { return "" }
        let end = lineStarts[min(lines.upperBound + 1, lineStarts.count)...].first
        return text(lineStarts[lines.lowerBound]..<(end ?? bytes.count)) + (end == nil ? "\n" : "")
    }

    func text(_ range: Range<Int>) -> String { String(decoding: bytes[range], as: UTF8.self) }

    func isInComment(_ offset: Int) -> Bool {
        let index = comments.partitionPoint { $0.upperBound > offset }
        return index < comments.count && comments[index].contains(offset)
    }

    /// The statement's command, if it has nothing else.
    func only(in statement: Statement) -> Command? {
        commands[statement.commands].last.flatMap { $0.isAlone ? $0 : nil }
    }

    private static func line(at offset: Int, _ starts: [Int]) -> Int {
        max(0, starts.partitionPoint { $0 > offset } - 1)
    }
}

extension Array {
    /// The index of the first element that passes, by binary search (all later ones must pass too); `count` if none does.
    func partitionPoint(_ passes: (Element) -> Bool) -> Int {
        var low = 0
        var high = count
        while low < high {
            let middle = (low + high) / 2
            if passes(self[middle]) { high = middle } else { low = middle + 1 }
        }
        return low
    }

    /// The elements within a range of lines; the array must be sorted by line.
    func on(_ lines: ClosedRange<Int>, by line: (Element) -> Int) -> ArraySlice<Element> {
        self[partitionPoint { line($0) >= lines.lowerBound }..<partitionPoint { line($0) > lines.upperBound }]
    }
}
