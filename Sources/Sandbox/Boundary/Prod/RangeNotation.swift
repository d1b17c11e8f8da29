/// Expands the short ways to write many addresses in one word.
enum RangeNotation {
    /// What the word stands for: `.[201:203]` (Ansible), `.20[1-3]`, `{201..203}`, `{203..201..1}`, `2{01..03}`,
    /// `{201,202}` (shells), `.201-203`, `.0-2.`, `.1,201` and `.*` (nmap) written out, and the word itself.
    ///
    /// It stops at 4096 words: nobody writes more than that by hand.
    static func expand(_ word: String) -> [String] {
        guard word.contains(where: { "[{-*,".contains($0) }) else { return [word] }
        var done: [String] = []
        var open = [word]
        while let next = open.popLast() {
            // Partly expanded words count too: what looks like a list may be two addresses separated by a comma.
            done.append(next)
            if done.count + open.count < 4096, let alternatives = expandFirst(next) { open += alternatives }
        }
        return done
    }

    private static func expandFirst(_ word: String) -> [String]? {
        // A quick check, since the regexes below are slow: every range has a pair such as `{2`, `[1`, `.2` or `.*`.
        let mayBeRange = zip(word, word.dropFirst()).contains { first, next in
            first == "{"
                ? next.isHexDigit || "x.:,".contains(next)
                : (first == "." || first == "[") && (next.isNumber || next == "*")
        }
        guard mayBeRange else { return nil }
        let brackets = word.matches(of: /\[([0-9]{1,3})[:\-]([0-9]{1,3})(?::[0-9]+)?\]/).lazy
        // Brackets that count down are not a range; skip them and look at the next ones.
        if let words = brackets.compactMap({ counted(word, $0.range, $0.1, $0.2) }).first { return words }
        if let match = word.firstMatch(of: /\{([0-9]{1,3})\.\.([0-9]{1,3})(?:\.\.[+\-]?([0-9]+))?\}/),
            let first = Int(match.1), let last = Int(match.2)
        {
            // As in bash, the two ends decide the direction, the step's sign is ignored, and a step of 0 counts as 1.
            let step = max(1, match.3.flatMap { Int($0) } ?? 1)
            let width = width(match.1, match.2)
            return stride(from: first, through: last, by: first <= last ? step : -step).map {
                word.replacingCharacters(match.range, with: padded($0, to: width))
            }
        }
        if let match = word.firstMatch(of: /\{([0-9A-Fa-fx.:]*(?:,[0-9A-Fa-fx.:]*)+)\}/) {
            return match.1.split(separator: ",", omittingEmptySubsequences: false).map {
                word.replacingCharacters(match.range, with: $0)
            }
        }
        let dashes = word.matches(of: /\.([0-9]{1,3})-([0-9]{1,3})(?![0-9])/).lazy
        if let words = dashes.compactMap({ counted(word, $0.range, $0.1, $0.2, prefix: ".") }).first {
            return words
        }
        if let match = word.firstMatch(of: /\.([0-9]{1,3}(?:,[0-9]{1,3})+)(?![0-9])/) {
            return match.1.split(separator: ",").map { word.replacingCharacters(match.range, with: "." + $0) }
        }
        // Only a `.*` after a digit, possibly hexadecimal, is a range. Any other is a pattern, such as sed's.
        if let match = word.firstMatch(of: /([0-9A-Fa-f])\.\*(?![0-9*])/), word.contains(where: \.isNumber) {
            return counted(word, match.range, "0", "255", prefix: "\(match.1).")
        }
        return nil
    }

    private static func counted(
        _ word: String, _ range: Range<String.Index>, _ first: Substring, _ last: Substring,
        prefix: String = ""
    ) -> [String]? {
        let width = width(first, last)
        guard let first = Int(first), let last = Int(last), first <= last else { return nil }
        return (first...last).map { word.replacingCharacters(range, with: prefix + padded($0, to: width)) }
    }

    /// How many digits to pad numbers to: as many as the longer end has if either end begins with a zero, else 0.
    private static func width(_ first: Substring, _ last: Substring) -> Int {
        [first, last].contains { $0.count > 1 && $0.hasPrefix("0") } ? max(first.count, last.count) : 0
    }

    private static func padded(_ number: Int, to width: Int) -> String {
        let digits = String(number)
        return String(repeating: "0", count: max(0, width - digits.count)) + digits
    }
}

extension String {
    fileprivate func replacingCharacters(_ range: Range<Index>, with text: some StringProtocol) -> String {
        String(self[..<range.lowerBound]) + text + self[range.upperBound...]
    }
}
