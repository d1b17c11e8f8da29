import Basics
import Evidence
import Findings

/// A finding of which its subject and a few words say all.
///
/// Its subject is also the entry that allows it.
struct PlainFinding: CaseFinding {
    enum Kind: Equatable {
        case harm(remedy: String)
        /// No trial can tell; `check` says what the user must find out, as the first part of a sentence.
        case doubt(check: String)
        case effect(Verdict.ChangeReport.Effect.Kind)
        case ofBase
    }

    let kind: Kind
    let aspect: Verdict.Cause
    let subject: String
    private let text: String
    var isFinal = false

    /// - Parameter text: The words that follow the subject.
    init(_ kind: Kind, _ aspect: Verdict.Cause, _ subject: String, _ text: String) {
        self.kind = kind
        self.aspect = aspect
        self.subject = subject
        self.text = text
    }

    var isInBase: Bool { kind == .ofBase }
    var isHarmless: Bool { if case .effect = kind { true } else { false } }
    var isCertain: Bool { if case .doubt = kind { false } else { true } }
    func entries(among declared: Declarations) -> [String] { isHarmless ? [] : declared.matching(subject) }

    var words: Explanation { "\(subject) \(text)" }
    var note: String? { "\(words.sentence)." }
    var detail: String? { text }

    var listedAs: Verdict.ChangeReport.Effect.Kind? {
        switch kind {
        case .harm: .lost
        case .doubt: .notSeen
        case .effect(let listed): listed
        case .ofBase: nil
        }
    }

    static func wording(of findings: [Self], in judged: JudgedCase) -> Wording {
        var wording = Wording(of: findings)
        let entries = findings.map(\.subject).distinct
        switch findings[0].kind {
        case .harm(let remedy):
            wording.suggestion = Suggestion(
                remedy: remedy, condition: "Only if you mean this,", entries: entries)
        case .doubt(let check):
            wording.suggestion = Suggestion(condition: "\(check), and then", entries: entries)
        case .effect, .ofBase: break
        }
        return wording
    }
}
