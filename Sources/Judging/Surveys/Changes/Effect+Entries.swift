import Basics

extension [Effect] {
    /// With more overwritten columns, the suggestions name tables instead, so that the command stays short.
    private static let mostColumnEntries = 3
    private static let fewestTablesToShareEntry = 3

    /// The `--may-differ` arguments, called entries, with which the user can allow all these losses.
    ///
    /// An overwritten column normally gets its own entry. If there are many such columns, the columns of one table
    /// share an entry.
    package var entries: [String] {
        let rewrites = filter(\.isRewrite)
        guard rewrites.flatMap(\.entries).count > Self.mostColumnEntries else {
            return flatMap(\.entries).distinct
        }
        let otherEntries = filter { !$0.isRewrite }.flatMap(\.entries)
        return (otherEntries + Self.shortenedEntries(for: rewrites)).distinct
    }

    private static func shortenedEntries(for rewrites: [Effect]) -> [String] {
        let similarTables = Dictionary(grouping: rewrites.map(\.item), by: \.entryForSimilarTables)
        return rewrites.map { rewrite in
            if let sharedEntry = rewrite.item.entryForSimilarTables,
                similarTables[sharedEntry, default: []].count >= fewestTablesToShareEntry
            {
                return sharedEntry
            }
            // An entry for the table's values allows other values, but no deleted rows.
            let entriesOfColumns = rewrite.entries
            return entriesOfColumns.count == 1 ? entriesOfColumns[0] : rewrite.item.label(of: .values)
        }
    }
}

extension LabSurvey.Item {
    /// A `--may-differ` entry for the values of all tables with this prefix, such as `ir_*` for `ir_model`.
    ///
    /// It is nil if the table's name has no prefix.
    fileprivate var entryForSimilarTables: String? {
        guard let prefix = name.prefixMatch(of: /[A-Za-z0-9]+[_.]/) else { return nil }
        var similar = self
        similar.name = "\(prefix.output)*"
        return similar.label(of: .values)
    }
}
