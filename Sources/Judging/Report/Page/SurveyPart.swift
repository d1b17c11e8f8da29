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

    /// The worst things that are not as they were, or that could not be checked.
    let findings: [String]
    let scope: String
    /// What happened after the first survey: `change` or `fault`.
    let event: String
    let hasHits: Bool
    let hits: [Hit]
    let lists: [List]

    init(_ survey: Verdict.Survey, isOfChange: Bool) {
        event = isOfChange ? "change" : "fault"
        scope = survey.scope
        hits = (survey.hit ?? []).map { hit in
            let (state, style) =
                switch hit.state {
                case .back: ("restored", "passed")
                case .different: ("different", "failed")
                case .notSeen: ("could not be checked", "unproven")
                case .declared: ("declared", "not-run")
                }
            // In any other state the detail is a finding, which the page already shows.
            return Hit(
                what: hit.what, state: state, style: style, detail: hit.state == .back ? hit.detail : "")
        }
        hasHits = !hits.isEmpty
        // The effects of a change have their own table.
        let all = isOfChange ? [] : survey.differences + (survey.notSeen ?? [])
        findings = Array(all.prefix(5))
        lists = [
            List(listTitle: "More findings", entries: Array(all.dropFirst(findings.count)), isOpen: true),
            List(
                listTitle:
                    "Not shown to be restored, but allowed by mayDiffer: \(survey.declaredShare ?? "")",
                entries: isOfChange ? [] : survey.declared,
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
