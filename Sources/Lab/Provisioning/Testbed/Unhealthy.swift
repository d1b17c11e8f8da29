package import Basics

/// Everything that kept a lab from being healthy.
package struct Unhealthy: Error, Explained, CustomStringConvertible {
    /// All failed checks, in one line.
    package let description: String
    /// The names of the failed checks, such as the probes of `profile.yml`.
    package let names: [String]
    package let explanation: Explanation
    /// Whether more time could not have helped, so that a busy host is no excuse.
    package var isCertain = false
    /// Whether Git has an object of a kind that only an operator would add to the cluster.
    package var lacksOperator = false

    /// Creates the error from the name of each failed check, and the words for its failure.
    package init(_ failures: [(name: String, fact: String)]) {
        explanation = Explanation(failures.map(\.fact))
        description = explanation.sentence
        names = failures.map(\.name)
    }

    package var explanationWithQuotes: Explanation {
        explanation.quotingFacts(after: names.map { "\($0): " })
    }
}

extension Unhealthy {
    package init(_ lines: [String]) { self.init(lines.map { (name: GitOps.probe, fact: $0) }) }
}
