// The one way for text that a step or a program has printed into a reason, a note or a check.
//
// Such text may have a secret of any form, so evidence never keeps it. It travels between two control characters, which
// survive interpolation, JSON and the cache. The terminal drops the marks, and the writers of evidence drop the quote.

private let opening: Unicode.Scalar = "\u{2}"
private let closing: Unicode.Scalar = "\u{3}"

extension String {
    /// The text that evidence has in place of a quote.
    package static let withheld = "[withheld]"
}

extension StringProtocol {
    /// Marks this text as printed by a program; each line has its own marks, since readers pick lines.
    package var asQuote: String {
        KnownSecrets.removed(from: withoutQuoteMarks).unicodeScalars
            .split(separator: "\n", omittingEmptySubsequences: false)
            .map { $0.isEmpty ? "" : "\(opening)\(String($0))\(closing)" }.joined(separator: "\n")
    }

    /// Marks this text as a quote, except for our own words if it begins with them.
    package func asQuote(after own: String) -> String {
        starts(with: own) ? own + dropFirst(own.count).asQuote : asQuote
    }

    package var hasQuote: Bool { utf8.contains { $0 == opening.value || $0 == closing.value } }

    /// The text with its quotes, for the terminal and the local log.
    package var withoutQuoteMarks: String {
        guard hasQuote else { return String(self) }
        return String(String.UnicodeScalarView(unicodeScalars.filter { $0 != opening && $0 != closing }))
    }

    /// The text for evidence; if a cut has removed one mark of a quote, all text on that side counts as the quote.
    package var withoutQuotes: String {
        guard hasQuote else { return String(self) }
        var kept = ""
        var pending = ""
        var isInQuote = false
        func endQuote() {
            // Several lines of one output get one placeholder.
            let gap = kept.reversed().prefix { $0.isWhitespace || $0 == ";" }.count
            kept =
                kept.dropLast(gap).hasSuffix(String.withheld) ? String(kept.dropLast(gap)) : kept + .withheld
            pending = ""
        }
        for scalar in unicodeScalars {
            switch scalar {
            case opening:
                if !isInQuote { kept += pending }
                isInQuote = true
            case closing:
                endQuote()
                isInQuote = false
            default: pending.unicodeScalars.append(scalar)
            }
        }
        if isInQuote { endQuote() }
        return kept + pending
    }

    /// The text with `*` in place of the query of each address, which may have a token.
    ///
    /// As an entry of `mayDiffer`, it still matches the whole address.
    package var withoutQueries: String {
        utf8.contains(UInt8(ascii: "?"))
            ? SecretLook.query.removed(from: String(self), leaving: "*") : String(self)
    }
}

extension Error {
    /// This error for a verdict: all of its facts are quotes, unless it is ``Explained`` and says which are not.
    package var quotingOutput: Explanation {
        (self as? any Explained)?.explanationWithQuotes ?? Explanation([String(describing: self).asQuote])
    }

    /// The same in one line.
    package var describedWithQuotes: String { quotingOutput.sentence }
}
