import Basics
import Findings

extension [Effect] {
    /// The `--may-differ` arguments, called entries, with which the user can allow these losses and no other.
    ///
    /// - Parameter survey: The lab before the change. If another database there has a table of the same name, the
    ///   entry names the database too.
    package func entries(in survey: LabSurvey) -> [String] {
        let tablesByLabel = Dictionary(grouping: survey.items(.table), by: \.label)
        return flatMap { effect in
            let hasNamesake = tablesByLabel[effect.item.label, default: []].count > 1
            return hasNamesake ? effect.entries.map(effect.item.namingParent) : effect.entries
        }.distinct
    }
}

extension SurveyComparison {
    /// The tables whose differences an entry has allowed, the largest first.
    package func tables(excusedBy entry: String) -> [LabSurvey.Item] {
        let allowed = Declarations(patterns: [entry])
        func isExcused(_ finding: ItemFinding) -> Bool {
            let columns = (finding.rewrite?.columns ?? []).map(Aspect.column)
            let hasOtherValues = !columns.isEmpty || finding.doubt == .onlyCounted
            let aspects = finding.changes.map(\.aspect) + columns + (hasOtherValues ? [.values] : [])
            return allowed.cover(finding.item)
                || aspects.contains { !allowed.covering($0, of: finding.item).isEmpty }
        }
        let tables = declared.filter { $0.item.kind == .table && isExcused($0) }.map(\.item)
        return Dictionary(grouping: tables, by: \.id).values.map { $0[0] }.largestFirst
    }
}

extension [LabSurvey.Item] {
    var largestFirst: Self { sorted { ($1.count ?? 0, $0.id) < ($0.count ?? 0, $1.id) } }
}
