import Basics

extension [Effect] {
    /// The most entries for overwritten values that are listed without being shortened.
    private static let mostPlainEntries = 3
    /// The fewest tables with the same prefix that share one entry.
    private static let fewestSimilarTables = 3

    /// The entries of `--may-differ` that allow all these losses, shortened so that a person can read them.
    ///
    /// An entry for overwritten values may name several tables, but it never allows a row to be deleted.
    package var entries: [String] {
        let rewrites = filter(\.isRewrite)
        guard rewrites.flatMap(\.entries).count > Self.mostPlainEntries else {
            return flatMap(\.entries).distinct
        }
        let otherEntries = filter { !$0.isRewrite }.flatMap(\.entries)
        return (otherEntries + Self.shortenedEntries(for: rewrites)).distinct
    }

    /// Returns one entry for each table with overwritten values, where similar tables get the same entry.
    private static func shortenedEntries(for rewrites: [Effect]) -> [String] {
        let similarTables = Dictionary(grouping: rewrites.map(\.item), by: \.entryForSimilarTables)
        return rewrites.map { rewrite in
            if let sharedEntry = rewrite.item.entryForSimilarTables,
                similarTables[sharedEntry, default: []].count >= fewestSimilarTables
            {
                return sharedEntry
            }
            return rewrite.entries.count == 1 ? rewrite.entries[0] : rewrite.item.label(of: .values)
        }
    }
}

extension LabSurvey.Item {
    /// An entry that covers the values of all tables with this table's prefix, such as `ir_*`.
    ///
    /// It is nil if the table's name has no prefix.
    fileprivate var entryForSimilarTables: String? {
        guard let prefix = name.prefixMatch(of: /[A-Za-z0-9]+[_.]/) else { return nil }
        var similar = self
        similar.name = "\(prefix.output)*"
        return similar.label(of: .values)
    }
}
