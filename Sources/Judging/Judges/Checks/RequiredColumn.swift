import Evidence
import Findings

/// A column that a change has made required, without giving it a default.
struct RequiredColumn: CaseFinding {
    let subject: String
    /// Whether a row has arrived in its table since the change.
    let isHarmless: Bool
    /// Whether the change has brought new code too, which may fill the column.
    let hasNewCode: Bool
    let isTableEmpty: Bool

    var isCertain: Bool { !hasNewCode }
    var aspect: Verdict.Cause { isCertain ? .survey : .notSeen }
    func entries(among declared: Declarations) -> [String] { declared.matching(subject) }

    var words: Explanation {
        let why =
            isCertain ? "the app is unchanged, so it can add no row" : "no row has arrived in its table since"
        return "`\(subject)` is now required and has no default, but \(why)"
    }

    var detail: String? { "is now required" }
    var listedAs: Verdict.ChangeReport.Effect.Kind? { isHarmless ? .changed : isCertain ? nil : .notSeen }

    static func wording(of columns: [Self], in judged: JudgedCase) -> Wording {
        var wording = Wording(ofFirst: columns)
        var remedy =
            "Give the column a default"
            + (columns[0].isCertain ? "." : ", or add a probe that saves such a row.")
        if columns.contains(where: \.isTableEmpty) {
            remedy += " Give the lab old data in its table too, with a step of `provision`."
        }
        wording.suggestion = Suggestion(
            remedy: remedy, condition: "Only if the app already fills it,", entries: columns.map(\.subject))
        return wording
    }
}
