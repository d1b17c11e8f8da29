/// What went wrong, kept as separate parts so that no caller has to parse a sentence.
///
/// A string literal is one fact. An interpolated ``Explained`` error continues it, and adds its other facts and next step.
/// What an interpolated error says is marked as a quote, which keeps it out of the evidence.
package struct Explanation: Codable, Sendable, Equatable {
    /// A line of a runbook.
    package struct Place: Codable, Sendable, Equatable {
        package let file: String
        package let line: Int

        package init(file: String, line: Int) {
            self.file = file
            self.line = line
        }
    }

    /// The words that come before all else, such as `after a boot, `.
    package var lead = ""
    package var place: Place?
    /// The facts, the most important first.
    package var facts: [String]
    package var next: String?

    package init(_ facts: [String], at place: Place? = nil, next: String? = nil) {
        self.facts = facts
        self.place = place
        self.next = next
    }

    /// Its facts, with the lead and the place before the first.
    package var lines: [String] {
        let location = place.map { "\($0.file):\($0.line): " } ?? ""
        return [lead + location + (facts.first ?? "")] + facts.dropFirst()
    }

    package var sentence: String {
        (lines + [next].compactMap { $0.map { "next: \($0)" } }).joined(separator: "; ")
    }

    /// Joins the facts of both; the next step is that of `first`, if it has one.
    package static func + (first: Self, second: Self) -> Self {
        var both = first
        both.facts += second.facts.isEmpty ? [] : second.lines
        both.next = first.next ?? second.next
        return both
    }

    /// A copy with `change` applied to each fact and to the next step, for example to redact them.
    package func map(_ change: (String) -> String) -> Self {
        var changed = self
        changed.facts = facts.map(change)
        changed.next = next.map(change)
        return changed
    }

    /// A copy whose facts are marked as quotes, except where they begin with one of our own texts.
    package func quotingFacts(after own: [String] = []) -> Self {
        var quoting = self
        quoting.facts = facts.map { fact in fact.asQuote(after: own.first(where: fact.hasPrefix) ?? "") }
        return quoting
    }
}

/// An error that has more than one fact, or a next step.
package protocol Explained {
    var explanation: Explanation { get }
    /// The same, with all that a program may have printed marked as a quote; by default, that is each fact.
    var explanationWithQuotes: Explanation { get }
}

extension Explained {
    package var explanationWithQuotes: Explanation { explanation.quotingFacts() }
}

extension Explanation: ExpressibleByStringInterpolation {
    package struct StringInterpolation: StringInterpolationProtocol {
        fileprivate var built = Explanation([""])

        package init(literalCapacity: Int, interpolationCount: Int) {}

        package mutating func appendLiteral(_ text: String) { built.facts[built.facts.count - 1] += text }

        package mutating func appendInterpolation(_ value: Any) {
            guard let inner = (value as? any Error)?.quotingOutput ?? value as? Explanation else {
                return appendLiteral("\(value)")
            }
            appendLiteral(inner.lines[0])
            built.facts += inner.lines.dropFirst()
            built.next = built.next ?? inner.next
        }
    }

    package init(stringLiteral fact: String) { self.init([fact]) }
    package init(stringInterpolation: StringInterpolation) { self = stringInterpolation.built }
}
