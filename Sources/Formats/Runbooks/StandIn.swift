/// Finds the placeholders that are not a plain `<name>`: `<token of the app>`, `{{ node }}`, `YOUR_TOKEN`, `YYYYMMDD`.
///
/// A shell would run most of them without complaint. They are recognised by their form, so the author can overrule that: a
/// text that is mapped to itself under `values` is not a placeholder.
enum StandIn {
    private static let beginnings = ["your_", "your-", "replace_", "replace-", "insert_", "paste_", "paste-"]
    private static let wholeWords: Set<String> = ["changeme", "change_me", "change-me", "replaceme"]
    private static let dates = [
        "YYYYMMDD-HHMMSS", "YYYYMMDD_HHMMSS", "YYYY-MM-DD", "YYYY_MM_DD", "YYYYMMDD",
    ]
    /// Words of Go's templates, which `docker` and `kubectl` take as formats.
    private static let templateWords: Set<String> = ["end", "else", "break", "continue", "println"]

    /// Whether a word of letters, digits, `_` and `-` looks like a placeholder, such as `YOUR_TOKEN`.
    static func isOne(_ word: Substring) -> Bool {
        let lower = word.lowercased()
        return lower.begins(withAnyOf: beginnings) || wholeWords.contains(lower) || word.hasSuffix("_HERE")
            || dates.contains(String(word))
    }

    /// The ranges of all such placeholders in a script's UTF-8, in order.
    static func ranges(in bytes: [UInt8]) -> [Range<Int>] {
        var found: [Range<Int>] = []
        var index = 0
        while index < bytes.count {
            if let end = phrase(at: index, in: bytes) ?? template(at: index, in: bytes) {
                found.append(index..<end)
                index = end
            } else if bytes[index].isWord {
                var end = index
                while end < bytes.count, bytes[end].isWord || bytes[end].isOne(of: "-") { end += 1 }
                if let range = word(index..<end, in: bytes) { found.append(range) }
                index = end
            } else {
                index += 1
            }
        }
        return found
    }

    /// The ranges of placeholders that are also valid shell: `{date}`, `[name]`, and words with one of `beginnings`.
    static func doubtful(in script: ShellScript, beginnings: [String]) -> [Range<Int>] {
        let beginnings = beginnings.filter(script.text(script.bytes.indices).lowercased().has)
        let words = script.commands.flatMap { command in
            let isText = ["echo", "printf"].contains(command.words.first?.text)
            return (command.assignments + command.words).map { (range: $0.range, isText: isText) }
        }
        return (words + script.loops.joined().map { (range: $0.range, isText: false) }).flatMap {
            range, isText in
            let word = script.text(range)
            var found: [Range<String.Index>] = []
            if word.has("{") {
                // In quotes, braces are usually awk, jq or JSONPath, unless they are part of a path.
                found += word.matches(of: /(?:^"?|[^$%@^{\\])(\{[\p{L}][\w-]{2,}\})(?!\})/).map(\.1)
                    .filter { !word.has(anyOf: ["'", "{."]) || word.has(anyOf: ["/\($0)", "\($0)/"]) }
                    .map { $0.startIndex..<$0.endIndex }
            }
            if word.has("["), !isText, !word.has(anyOf: ["'", "\"", "$"]) {
                found += word.matches(of: /(?:^|[=\/@:])(\[\p{L}{2}[\w-]+\])/).map {
                    $0.1.startIndex..<$0.1.endIndex
                }
            }
            if word.lowercased().has(anyOf: beginnings), !word.has("$") {
                found += word.matches(of: /[\w\/.~-]+/).filter { $0.0.lowercased().has(anyOf: beginnings) }
                    .map(\.range)
            }
            return found.map { part in
                let start = range.lowerBound + word.utf8.distance(from: word.startIndex, to: part.lowerBound)
                return start..<min(range.upperBound, start + word[part].utf8.count)
            }
        }
    }

    /// The places of names such as `BACKUP_NAME` in arguments, where they are not the names of variables.
    static func capitals(in script: ShellScript) -> [Range<Int>] {
        var takeNames = Vocabulary.builtins.union(["grep", "printenv", "sed", "awk", "jq"])
        takeNames.remove("cd")
        var found: [Range<Int>] = []
        for command in script.commands where takeNames.isDisjoint(with: Call.all(in: command).map(\.name)) {
            for word in command.words.dropFirst()
            where word.text.has("_") && !word.text.has(anyOf: [" ", "$"]) {
                let names: [ArraySlice<UInt8>] = script.bytes[word.range].split { !$0.isWord }
                found += names.filter(isInCapitals).map(\.indices)
            }
        }
        return found.filter { !Replacement.isVariable($0, in: script.bytes) }
    }

    private static func isInCapitals(_ name: ArraySlice<UInt8>) -> Bool {
        name.first?.isUpperCase == true && name.contains(UInt8(ascii: "_"))
            && !name.contains(where: \.isLowerCase)
    }

    /// The end of `<some words>`, `<a.b/c>` or `<clé>`; `sort <in >out` has a space before its `>`.
    private static func phrase(at start: Int, in bytes: [UInt8]) -> Int? {
        guard bytes[start].isOne(of: "<"), start == 0 || !bytes[start - 1].isOne(of: "<\\") else {
            return nil
        }
        let name = bytes[(start + 1)...].prefix(80).prefix {
            $0.isWord || !$0.isASCII || $0.isOne(of: " -./:'")
        }
        guard let first = name.first, first.isLetter || !first.isASCII, let last = name.last,
            last.isWord || !last.isASCII,
            name.endIndex < bytes.count, bytes[name.endIndex].isOne(of: ">"),
            name.contains(where: { $0.isOne(of: " ./:") || !$0.isASCII })
        else { return nil }
        // These are redirections: `cat <in.txt>out` and `psql <dump.sql 2>errors`.
        let after = bytes[(name.endIndex + 1)...].first
        let isDescriptor = last.isDigit && bytes[name.endIndex - 2].isBlank && after?.isOne(of: " /") == true
        return after?.isWord == true || after?.isOne(of: ">&$~") == true || isDescriptor
            ? nil : name.endIndex + 1
    }

    private static func template(at start: Int, in bytes: [UInt8]) -> Int? {
        guard bytes[start].isOne(of: "{"), bytes[start...].starts(with: "{{".utf8) else { return nil }
        let inside = bytes[(start + 2)...].prefix(80).prefix { $0.isWord || $0.isOne(of: " -.") }
        let name = String(decoding: inside, as: UTF8.self).trimmed
        guard bytes[inside.endIndex...].starts(with: "}}".utf8), name.utf8.first?.isLetter == true,
            !name.contains(" "), !templateWords.contains(name)
        else { return nil }
        return inside.endIndex + 2
    }

    private static func word(_ range: Range<Int>, in bytes: [UInt8]) -> Range<Int>? {
        guard range.count >= 6 else { return nil }
        let word = String(decoding: bytes[range], as: UTF8.self)
        let isWhole = isOne(word[...])
        guard isWhole || word.has("YYYY"), !Replacement.isVariable(range, in: bytes) else { return nil }
        let isOption = range.lowerBound > 0 && bytes[range.lowerBound - 1].isOne(of: "-")
        let isQuoted = range.lowerBound > 0 && bytes[range.lowerBound - 1].isOne(of: "'")
        // 'YYYY-MM-DD' is a format, as SQL's to_char takes it.
        if isOption || isQuoted && word.hasPrefix("YYYY") { return nil }
        if isWhole { return range }
        return dates.lazy.compactMap { bytes[range].firstRange(of: Array($0.utf8)) }.first
    }
}
