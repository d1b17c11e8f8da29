extension String {
    /// The parts of a reason, which semicolons separate; a semicolon in `code` or in brackets separates nothing.
    package var clauses: [String] {
        var (found, open) = ([String](), [String]())
        for piece in split(whereSeparator: \.isNewline).joined(separator: " ").split(separator: "; ") {
            open.append(String(piece))
            let clause = open.joined(separator: "; ")
            func number(of sign: Character) -> Int { clause.count { $0 == sign } }
            if number(of: "`").isMultiple(of: 2), number(of: "(") <= number(of: ")") {
                found.append(clause)
                open = []
            }
        }
        return found + open
    }

    /// This reason in a few lines of a terminal: its first parts, and its next step.
    package var brief: String {
        let all = clauses
        let facts = all.prefix { !$0.hasPrefix("next: ") }.map(\.withoutItsMiddle)
        var kept = Array(facts.prefix(5))
        while kept.count > 2, kept.joined().count > 500 { kept.removeLast() }
        let more = kept.count < facts.count ? ["and \(facts.count - kept.count) more"] : []
        return (kept + more + all.dropFirst(facts.count)).joined(separator: "; ")
    }

    /// Only the output of a program is so long; its end stays, since a program often names the cause last.
    private var withoutItsMiddle: String {
        guard count > 500 else { return self }
        return shortened(to: 200) + suffix(100).drop { $0 != " " }
    }
}

extension StringProtocol {
    /// This text, or its first words within so many characters and an ellipsis.
    package func shortened(to length: Int) -> String {
        guard count > length else { return String(self) }
        let head = prefix(length)
        return "\(head[..<(head.lastIndex(of: " ") ?? head.endIndex)]) …"
    }
}
