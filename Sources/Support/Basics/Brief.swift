extension Explanation {
    /// The explanation cut to a few lines of a terminal: its first facts, and its next step.
    package var brief: Explanation {
        var short = map { $0.split(whereSeparator: \.isNewline).joined(separator: " ") }
        var kept = short.facts.prefix(5).map(\.withoutItsMiddle)
        while kept.count > 2, kept.joined().count > 500 { kept.removeLast() }
        short.facts = kept + (kept.count < facts.count ? ["and \(facts.count - kept.count) more"] : [])
        return short
    }
}

extension String {
    /// This text in a few lines of a terminal.
    package var brief: String { Explanation([self]).brief.sentence }

    /// Cuts the middle out of a long text, usually a program's output; the end stays, since it often names the cause.
    fileprivate var withoutItsMiddle: String {
        guard count > 500 else { return self }
        return shortened(to: 200) + cleanSuffix(100).drop { $0 != " " }
    }
}

extension StringProtocol {
    /// This text, cut at a word boundary to at most `length` characters plus an ellipsis if it is longer.
    ///
    /// Secrets are removed before the cut.
    package func shortened(to length: Int) -> String {
        guard count > length else { return String(self) }
        let head = cleanPrefix(length)
        return "\(head[..<(head.lastIndex(of: " ") ?? head.endIndex)]) …"
    }
}
