import Basics
import Evidence
import Findings

/// A finding about a case, which can also say what it is.
protocol CaseFinding: Finding {
    /// The side of the lab that it concerns. The verdict names that as its cause.
    var aspect: Verdict.Cause { get }
    /// The wait whose timeout is all that shows it; a host that was busy meanwhile may be to blame.
    var wait: Objection.Wait? { get }
    /// Whether it has appeared only after the reboot.
    var isAfterBoot: Bool { get }
    /// Whether no later phase or trial can explain it, so that the case may end early.
    var isFinal: Bool { get }
    /// Whether the base has yet to be asked if it does the same. A case that has failed does not wait for that.
    var awaitsBase: Bool { get }

    /// What was found, without a full stop.
    var words: Explanation { get }
    /// What the verdict says of it if it is harmless or in the base, and is not listed as an effect; nil for nothing.
    var note: String? { get }
    /// What follows the subject among the effects of a change; nil if the finding is not listed there.
    var detail: String? { get }
    /// How it is listed there without an entry; nil if only a declared one is.
    var listedAs: Verdict.ChangeReport.Effect.Kind? { get }

    /// The reason of a verdict, from findings that have the same aspect and the same fate.
    static func wording(of findings: [Self], in judged: JudgedCase) -> Wording
}

extension CaseFinding {
    var wait: Objection.Wait? { nil }
    var isAfterBoot: Bool { false }
    var isFinal: Bool { false }
    var awaitsBase: Bool { false }
    var note: String? { nil }
    var detail: String? { nil }
    var listedAs: Verdict.ChangeReport.Effect.Kind? { nil }

    static func wording(of findings: [Self], in judged: JudgedCase) -> Wording { Wording(of: findings) }

}

/// How a verdict explains the findings that have decided it.
struct Wording {
    var explanation: Explanation
    /// A version that quotes no output of the lab, for a case that has restored a real backup.
    var withoutOutput: Explanation?
    /// How many of the facts are findings of the survey; nil if they are no list of such findings.
    var listedFacts: Int?
    var suggestion: Suggestion?
    /// False if the words cannot contain anything from the lab, and so are never withheld.
    var mayQuoteLab = true
}

extension Wording {
    /// Lists the words of each finding.
    init(of findings: [some CaseFinding]) {
        self.init(explanation: findings.dropFirst().map(\.words).reduce(findings[0].words, +))
    }

    /// Lists the words of the first few findings, and counts the others.
    init(ofFirst findings: [some CaseFinding]) {
        let mostListed = 4
        self.init(of: Array(findings.prefix(mostListed)))
        if findings.count > mostListed { explanation.facts.append("and \(findings.count - mostListed) more") }
    }
}
