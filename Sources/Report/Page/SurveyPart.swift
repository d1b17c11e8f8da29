import Evidence

/// A case's survey as the template needs it.
struct SurveyPart {
    /// A list that is not empty.
    struct List {
        let listTitle: String
        let entries: [String]
        let isOpen: Bool
    }

    /// One row of the table of what was hit.
    struct Hit {
        let what: String
        let state: String
        /// The class of its badge.
        let style: String
        let detail: String
    }

    let scope: String
    let hasHits: Bool
    let hits: [Hit]
    let lists: [List]

    init(_ survey: Verdict.Survey) {
        scope = survey.scope
        hasHits = survey.tally != nil
        hits = (survey.hit ?? []).map { hit in
            let style =
                switch hit.state {
                case .back: "passed"
                case .different: "failed"
                case .notSeen: "unproven"
                case .declared: "not-run"
                }
            return Hit(what: hit.what, state: hit.state.rawValue, style: style, detail: hit.detail)
        }
        lists = [
            List(listTitle: "Not as before the fault", entries: survey.differences, isOpen: true),
            List(listTitle: "Hit, and not seen", entries: survey.notSeen ?? [], isOpen: true),
            List(
                listTitle: "Not shown to be back, but allowed by mayDiffer: \(survey.declaredShare ?? "")",
                entries: survey.declared,
                isOpen: true),
            List(listTitle: "Not read", entries: survey.notRead, isOpen: false),
            List(listTitle: "Compared only by count or size", entries: survey.onlyCounted, isOpen: false),
            List(
                listTitle: "Compared only in part, since it changes by itself",
                entries: survey.changesByItself, isOpen: false),
            List(listTitle: "Quiet runs that were used", entries: survey.quietRuns ?? [], isOpen: false),
        ].filter { !$0.entries.isEmpty }
    }
}
