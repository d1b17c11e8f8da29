/// Splits a script into commands and words for `ShellScript`; it accepts any bytes and always moves forward.
struct ShellScanner {
    /// The state of the script itself, or of one command substitution.
    private struct List {
        var command = ShellScript.Command()
        var start: Int?
        /// How many `if`, `case`, loops, braces and parentheses are open.
        var depth = 0
        var parentheses = 0
        var loops = 0
        /// Whether the last operator was `|`, `&&` or `||`.
        var goesOn = false
        /// The index of the first command that a `&` would send to the background.
        var firstOfJob = 0
        /// Words are skipped up to this one: the `in` of a `case`, the `]]` of a test.
        var skipsTo: String?
        var isInPattern = false
        /// Whether the words belong to the header of a `for` loop, not to a command.
        var isHeader = false
    }

    /// How many substitutions may be inside each other.
    static let deepest = 40

    private let bytes: [UInt8]
    private var index = 0
    private var nesting = 0
    private var hereDocuments: [String] = []
    private var statementStart: Int?
    private var statementIsCompound = false
    private(set) var commands: [ShellScript.Command] = []
    private(set) var statements: [(range: Range<Int>, commands: Range<Int>)] = []
    private(set) var comments: [Range<Int>] = []
    private(set) var functions: Set<String> = []
    private(set) var loops: [[ShellScript.Word]] = []
    private(set) var writesFile = false
    private(set) var mistypings: [Mistyping] = []
    /// The offset of the first substitution that is too deep to be read.
    private(set) var tooDeep: Int?

    init(_ bytes: [UInt8]) { self.bytes = bytes }

    mutating func scan() {
        scanList(until: nil)
        endStatement()
    }

    private func next(is text: StaticString) -> Bool {
        guard index < bytes.count, bytes[index] == text.utf8Start.pointee else { return false }
        return text.withUTF8Buffer {
            index + $0.count <= bytes.count && bytes[index..<index + $0.count].elementsEqual($0)
        }
    }

    private mutating func skip(_ count: Int) { index = min(index + count, bytes.count) }

    private mutating func skip(while matches: (UInt8) -> Bool) {
        while index < bytes.count, matches(bytes[index]) { index += 1 }
    }

    // MARK: Commands

    private mutating func scanList(until closer: UInt8?) {
        var list = List(firstOfJob: commands.count)
        defer { endCommand(&list) }
        while index < bytes.count {
            let byte = bytes[index]
            if byte == closer, list.parentheses == 0, !list.isInPattern { return skip(1) }
            switch byte {
            case 0x20, 0x09: skip(1)
            case 0x5C where next(is: "\\\n"): skip(2)
            case 0x0A: endLine(&list)
            case 0x23:
                let start = index
                skip { $0 != 0x0A }
                comments.append(start..<index)
            default:
                statementStart = statementStart ?? index
                scanToken(&list, closer: closer)
            }
        }
    }

    private mutating func scanToken(_ list: inout List, closer: UInt8?) {
        let byte = bytes[index]
        if !byte.isOne(of: ";&|()<>") || next(is: "<(") || next(is: ">(") {
            let word = scanWord(until: closer)
            take(word, &list)
        } else if list.skipsTo != nil || list.isInPattern {
            if byte.isOne(of: ")") { list.isInPattern = false }
            skip(1)
        } else if byte.isOne(of: "<>") || next(is: "&>") {
            scanRedirection(&list, closer: closer)
        } else if byte.isOne(of: "(") {
            scanParenthesis(&list)
        } else {
            scanOperator(&list)
        }
    }

    private mutating func scanOperator(_ list: inout List) {
        endCommand(&list)
        if nesting == 0 { statementIsCompound = true }
        list.goesOn = next(is: "&&") || next(is: "|")
        list.command.isJoined = list.goesOn
        if next(is: "&&") || next(is: "||") { return skip(2) }
        if next(is: "|") {
            list.command.hasInput = true
            return skip(next(is: "|&") ? 2 : 1)
        }
        if next(is: ")") {
            if list.parentheses > 0 {
                list.parentheses -= 1
                list.depth -= 1
            }
            return skip(1)
        }
        list.isInPattern = next(is: ";;") || next(is: ";&")
        if next(is: "&") {
            for job in list.firstOfJob..<commands.count { commands[job].backgroundEnd = index + 1 }
        }
        skip(list.isInPattern ? 2 : 1)
        list.firstOfJob = commands.count
    }

    private mutating func scanParenthesis(_ list: inout List) {
        if next(is: "((") { return skipBalanced("(", ")") }
        skip(1)
        skip(while: \.isBlank)
        if next(is: ")") {
            functions.formUnion(list.command.words.map(\.text))
            list.command = ShellScript.Command()
            list.start = nil
            return skip(1)
        }
        endCommand(&list)
        statementIsCompound = true
        list.parentheses += 1
        list.depth += 1
    }

    private mutating func scanRedirection(_ list: inout List, closer: UInt8?) {
        let isHereDocument = next(is: "<<") && !next(is: "<<<")
        let isInput = next(is: "<")
        let isCopy = next(is: ">&")
        let isText = next(is: "<<")
        if isInput { list.command.hasInput = true }
        skip(1)
        skip { $0.isOne(of: "<>&|") }
        if isHereDocument, next(is: "-") { skip(1) }
        skip(while: \.isBlank)
        let target = scanWord(until: closer)
        if isHereDocument { hereDocuments.append(target.text) }
        if !isText, !isCopy { list.command.redirections.append(target) }
        if !isInput, !isCopy, target.text != "/dev/null" { writesFile = true }
        list.command.range = (list.start ?? index)..<index
    }

    private mutating func take(_ word: ShellScript.Word, _ list: inout List) {
        list.goesOn = false
        if let last = list.skipsTo {
            if word.text == last {
                list.skipsTo = nil
                list.isInPattern = last == "in"
            }
            return
        }
        if list.isInPattern {
            if word.text == "esac" {
                list.isInPattern = false
                list.depth = max(0, list.depth - 1)
            }
            return
        }
        // The `2` of `2>&1`
        if next(is: ">") || next(is: "<"), word.text.utf8.allSatisfy(\.isDigit) { return }
        let isQuoted = word.range.count != word.text.utf8.count
        if list.start == nil, !isQuoted, takeKeyword(word.text, &list) {
            statementIsCompound = statementIsCompound || nesting == 0
            return
        }
        list.start = list.start ?? word.range.lowerBound
        list.command.range = (list.start ?? index)..<index
        if list.command.words.isEmpty, isAssignment(word) {
            list.command.assignments.append(word)
        } else {
            list.command.words.append(word)
        }
    }

    private func isAssignment(_ word: ShellScript.Word) -> Bool {
        guard word.text.has("=") else { return false }
        let name = bytes[word.range].prefix { $0.isWord }
        return !name.isEmpty && bytes[name.endIndex..<word.range.upperBound].first?.isOne(of: "=+[") == true
    }

    private mutating func takeKeyword(_ word: String, _ list: inout List) -> Bool {
        switch word {
        case "if", "{": list.depth += 1
        case "while", "until", "for", "select":
            list.depth += 1
            list.loops += 1
            list.isHeader = word == "for" || word == "select"
            list.command.isLoopCondition = word == "while"
        case "case":
            list.depth += 1
            list.skipsTo = "in"
        case "[[": list.skipsTo = "]]"
        case "done":
            list.depth = max(0, list.depth - 1)
            list.loops = max(0, list.loops - 1)
        case "fi", "esac", "}": list.depth = max(0, list.depth - 1)
        case "function":
            skip(while: \.isBlank)
            functions.insert(scanWord(until: nil).text)
        case "do": list.isHeader = false
        case "then", "else", "elif", "!", "time": break
        default: return false
        }
        return true
    }

    private mutating func endCommand(_ list: inout List) {
        if list.isHeader, !list.command.words.isEmpty { loops.append(list.command.words) }
        if list.start != nil, !list.isHeader {
            list.command.isInSubshell = nesting > 0 || list.parentheses > 0
            list.command.hasInput =
                list.command.hasInput || list.loops > 0 && list.command.words.first?.text == "read"
            commands.append(list.command)
        }
        list.command = ShellScript.Command()
        list.start = nil
        list.isHeader = false
    }

    private mutating func endLine(_ list: inout List) {
        if !list.goesOn {
            endCommand(&list)
            list.firstOfJob = commands.count
        }
        skip(1)
        for delimiter in hereDocuments {
            while index < bytes.count {
                skip(while: \.isBlank)
                let start = index
                skip { $0 != 0x0A }
                defer { skip(1) }
                if bytes[start..<index].elementsEqual(delimiter.utf8) { break }
            }
        }
        hereDocuments = []
        if nesting == 0, list.depth == 0, !list.goesOn, list.skipsTo == nil { endStatement() }
    }

    private mutating func endStatement() {
        guard let start = statementStart else { return }
        let own = (statements.last?.commands.upperBound ?? 0)..<commands.count
        if let last = own.last, !statementIsCompound { commands[last].isAlone = true }
        statements.append((start..<index, own))
        statementStart = nil
        statementIsCompound = false
    }

    // MARK: Words

    private mutating func scanWord(until closer: UInt8?) -> ShellScript.Word {
        let start = index
        var text: [UInt8] = []
        while index < bytes.count {
            let byte = bytes[index]
            if byte.isOne(of: "<>"), next(is: "<(") || next(is: ">(") {
                skip(2)
                substitute(until: 0x29, into: &text)
            } else if byte == 0x28, text.last == 0x3D {
                skipBalanced("(", ")")
            } else if byte.isOne(of: " \t\n;&|()<>") || byte == closer && index > start {
                break
            } else if byte == 0x27 || byte == 0x24 && next(is: "$'") {
                scanSingleQuotes(into: &text)
            } else if byte == 0x22 {
                let opening = index
                skip(1)
                while index < bytes.count, bytes[index] != 0x22 { scanPiece(into: &text, isQuoted: true) }
                closeQuote(openedAt: opening)
            } else {
                if byte == 0x5C || !byte.isASCII, let found = Mistyping(at: index, inWordAt: start, of: bytes)
                {
                    mistypings.append(found)
                }
                scanPiece(into: &text, isQuoted: false)
            }
        }
        return ShellScript.Word(text: String(decoding: text, as: UTF8.self), range: start..<index)
    }

    private mutating func scanSingleQuotes(into text: inout [UInt8]) {
        let opening = index
        let hasEscapes = next(is: "$")
        skip(hasEscapes ? 2 : 1)
        while index < bytes.count, bytes[index] != 0x27 {
            text.append(bytes[index])
            skip(hasEscapes && bytes[index] == 0x5C ? 2 : 1)
        }
        closeQuote(openedAt: opening)
    }

    /// Skips the closing quote; if there is none, a curly one was probably typed in its place.
    private mutating func closeQuote(openedAt opening: Int) {
        guard index == bytes.count else { return skip(1) }
        let found = (opening..<index).lazy.compactMap { [bytes] in
            Mistyping(at: $0, inWordAt: opening, of: bytes)
        }
        mistypings += found.filter { $0.kind == .curlyQuote }.prefix(1)
    }

    /// One byte, escape or expansion.
    private mutating func scanPiece(into text: inout [UInt8], isQuoted: Bool) {
        switch bytes[index] {
        case 0x5C where index + 1 < bytes.count:
            let escaped = bytes[index + 1]
            if isQuoted, !escaped.isOne(of: "$`\"\\\n") { text.append(0x5C) }
            if escaped != 0x0A { text.append(escaped) }
            skip(2)
        case 0x60:
            skip(1)
            substitute(until: 0x60, into: &text)
        case 0x24 where next(is: "$((") || next(is: "${"):
            skip(1)
            if next(is: "{") { skipBalanced("{", "}") } else { skipBalanced("(", ")") }
            text += "$_".utf8
        case 0x24 where next(is: "$("):
            skip(2)
            substitute(until: 0x29, into: &text)
        default:
            text.append(bytes[index])
            skip(1)
        }
    }

    private mutating func substitute(until closer: UInt8, into text: inout [UInt8]) {
        text += "$_".utf8
        guard nesting < Self.deepest else {
            tooDeep = tooDeep ?? index - 1
            return
        }
        nesting += 1
        scanList(until: closer)
        nesting -= 1
    }

    private mutating func skipBalanced(_ open: StaticString, _ close: StaticString) {
        var depth = 0
        repeat {
            depth += next(is: open) ? 1 : next(is: close) ? -1 : 0
            skip(1)
        } while index < bytes.count && depth > 0
    }
}
