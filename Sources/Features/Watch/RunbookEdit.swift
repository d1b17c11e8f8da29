import DrillLab
import DrillManifest
import Runbooks

/// What differs between two versions of a runbook, as far as drills can tell.
struct RunbookEdit {
    /// The earlier version; nil if it could not be read, so that everything counts as edited.
    let before: Runbook?
    let now: Runbook
    /// The profile's rows of the map.
    let rows: [RecoveryMap.Row]

    /// Whether a heading is there in both versions, with the same text under it.
    func isUnchanged(_ title: String) -> Bool {
        let digests = now.sections(titled: title).map(\.sha256)
        return !digests.isEmpty && digests == before?.sections(titled: title).map(\.sha256)
    }

    /// One of these cases for each edited section: the first that runs an edited command, or else the first.
    ///
    /// If several drills share an edited section, it is drilled once, by the drill with the fewest other sections.
    func cases(among runnable: [DrillCase]) -> [DrillCase] {
        let edited = rows.filter { section(of: $0, in: now)?.sha256 != section(of: $0, in: before)?.sha256 }
        var covered: Set<String> = []
        return edited.sorted { headings(of: $0).count < headings(of: $1).count }.compactMap { row in
            let own = runnable.filter { $0.drill == row.drill }
            let changed = Set(headings(of: row).filter { !isUnchanged($0) })
            guard let first = own.first, changed.isEmpty || !changed.isSubset(of: covered) else { return nil }
            covered.formUnion(changed)
            return own.first { commands(of: row, $0, in: now) != commands(of: row, $0, in: before) } ?? first
        }
    }

    private func headings(of row: RecoveryMap.Row) -> [String] {
        now.sections(titled: row.section, drill: row.drill).map(\.title)
    }

    private func section(of row: RecoveryMap.Row, _ one: DrillCase? = nil, in runbook: Runbook?) -> Section? {
        try? runbook?.section(titled: row.section, drill: row.drill, case: one?.name)
    }

    private func commands(of row: RecoveryMap.Row, _ one: DrillCase, in runbook: Runbook?) -> [String]? {
        section(of: row, one, in: runbook)?.steps.compactMap { $0.block?.script }
    }
}
