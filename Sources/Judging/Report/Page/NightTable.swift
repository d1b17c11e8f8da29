import Evidence

/// The table of cases by bad-night variant, as the template needs it.
struct NightTable {
    /// One verdict, or why there is none.
    struct Mark {
        let result: String?
        let anchor: String?
        let aside: String?
    }

    struct Cell {
        let column: String
        let marks: [Mark]
    }

    struct Row {
        let plainCase: String
        let cells: [Cell]
    }

    let columns = ["as written", "found late", "started over", "struck twice"]
    private(set) var rows: [Row] = []

    /// Nil if no case is a variant.
    ///
    /// - Parameters:
    ///   - cases: The verdicts that count, each with the anchor of its part of the page.
    ///   - skipped: The cases without a verdict, each with its profile.
    ///   - name: How the page names a case.
    init?(
        _ cases: [(verdict: Verdict, anchor: String)], skipped: [(case: SkippedCase, profile: String)],
        naming name: (AskedCase) -> String
    ) {
        guard
            cases.contains(where: { $0.verdict.badNight != nil && $0.verdict.kind == nil })
                || skipped.contains(where: { $0.case.reason != nil })
        else { return nil }
        var marks: [String: [String: [Mark]]] = [:]
        let inOrder = cases.sorted {
            $0.verdict.badNight?.afterStep ?? 0 < $1.verdict.badNight?.afterStep ?? 0
        }
        for (verdict, anchor) in inOrder where verdict.kind == nil {
            let night = verdict.badNight
            let row = AskedCase(
                profile: verdict.sandbox.profile, drill: verdict.drill, case: night?.of ?? verdict.case)
            marks[name(row), default: [:]][night?.variant ?? columns[0], default: []].append(
                Mark(
                    result: verdict.result.rawValue, anchor: anchor,
                    aside: night?.afterStep.map { "after step \($0)" }))
        }
        for (one, profile) in skipped {
            guard let night = one.badNight else { continue }
            let row = AskedCase(profile: profile, drill: one.drill, case: night.of)
            marks[name(row), default: [:]][night.variant] = [
                Mark(result: nil, anchor: nil, aside: one.reason)
            ]
        }
        let notRun = [Mark(result: nil, anchor: nil, aside: "not run")]
        rows = marks.sorted { $0.key < $1.key }.map { name, marks in
            Row(plainCase: name, cells: columns.map { Cell(column: $0, marks: marks[$0] ?? notRun) })
        }
    }
}
