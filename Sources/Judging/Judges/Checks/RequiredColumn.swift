import Evidence
import Findings

/// A column that a change has made required, without giving it a default.
struct RequiredColumn: CaseFinding {
    let subject: String
    /// Whether the change has brought new code too, which may fill the column.
    let isHarmless: Bool

    let aspect = Verdict.Cause.survey
    func entries(among declared: Declarations) -> [String] { declared.matching(subject) }

    var words: Explanation {
        "`\(subject)` is now required and has no default, but the app is unchanged, so it can add no row"
    }

    var detail: String? { "is now required" }
    var listedAs: Verdict.ChangeReport.Effect.Kind? { isHarmless ? .changed : nil }

    static func wording(of columns: [Self], in judged: JudgedCase) -> Wording {
        var wording = Wording(of: columns)
        wording.suggestion = Suggestion(
            remedy: "Give the column a default.", condition: "Only if the app already fills it,",
            entries: columns.map(\.subject))
        return wording
    }
}
