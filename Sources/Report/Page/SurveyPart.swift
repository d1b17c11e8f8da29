import Evidence

/// A case's survey as the template needs it.
struct SurveyPart {
    /// A list that is not empty.
    struct List {
        let listTitle: String
        let entries: [String]
        let isOpen: Bool
    }

    let scope: String
    let lists: [List]

    init(_ survey: Verdict.Survey) {
        scope = survey.scope
        lists = [
            List(listTitle: "Not as before the fault", entries: survey.differences, isOpen: true),
            List(listTitle: "Different, as the case declares", entries: survey.declared, isOpen: true),
            List(listTitle: "Not read", entries: survey.notRead, isOpen: false),
            List(listTitle: "Compared only by count or size", entries: survey.onlyCounted, isOpen: false),
            List(
                listTitle: "Compared only in part, since it changes by itself",
                entries: survey.changesByItself, isOpen: false),
        ].filter { !$0.entries.isEmpty }
    }
}
