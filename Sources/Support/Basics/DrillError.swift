/// An error that kept a drill or a service from going on: what failed, what was last seen, and what to do next.
///
/// Its text has the same form as that of `MachineError`, but drills judge the two differently. A `DrillError` may
/// describe the state of the lab, so a drill looks again or fails. A `MachineError` is about the machines themselves,
/// and mostly the harness or its host is to blame.
public struct DrillError: Error, CustomStringConvertible {
    /// What failed and where.
    public let what: String
    /// What was last seen.
    public let lastSeen: String?
    /// What the reader can do next.
    public let next: String?
    /// Whether something gave no answer in time, so that nothing was seen at all.
    package var isTimeout = false
    /// What has failed, in words that quote nothing from the lab.
    package var withoutOutput: String?
    /// What failed and its last error, in one line; nil unless ``what`` or ``lastSeen`` quotes a long output.
    package var headline: String?

    /// Makes an error; empty observations are left out of its text.
    public init(_ what: String, lastSeen: String? = nil, next: String? = nil) {
        self.what = what
        self.lastSeen = lastSeen.flatMap { $0.isEmpty ? nil : $0 }
        self.next = next
    }

    /// The error in one line.
    public var description: String { explanation.sentence }
}

extension DrillError: Explained {
    package var explanation: Explanation {
        Explanation([what, lastSeen.map { "last seen: \($0)" }].compactMap(\.self), next: next)
    }

    package var explanationWithQuotes: Explanation {
        explanation.quotingFacts(after: [ownBeginning(of: what), "last seen: "].filter { !$0.isEmpty })
    }

    package var quotedHeadline: String? { headline.map { $0.asQuote(after: ownBeginning(of: $0)) } }

    private func ownBeginning(of text: String) -> String {
        String(zip(text, withoutOutput ?? "").prefix { $0 == $1 }.map(\.0))
    }
}
