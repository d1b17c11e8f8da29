import Basics

extension [Effect] {
    /// If overwritten values need more `--may-differ` entries than this, the entries are merged into wider ones.
    private static let mostPlainEntries = 3
    /// If at least this many tables have the same prefix, such as `ir_`, one `--may-differ` entry covers them all.
    private static let fewestSimilarTables = 3

    /// The arguments for `--may-differ` that allow all these losses.
    ///
    /// If many columns were overwritten, one entry covers all values of a table. That entry does not allow deleted
    /// rows.
    package var entries: [String] {
        let rewrites = filter(\.isRewrite)
        guard rewrites.flatMap(\.entries).count > Self.mostPlainEntries else {
            return flatMap(\.entries).distinct
        }
        let otherEntries = filter { !$0.isRewrite }.flatMap(\.entries)
        return (otherEntries + Self.shortenedEntries(for: rewrites)).distinct
    }

    /// Returns one `--may-differ` entry for each table with overwritten values.
    ///
    /// Many tables with the same prefix share one entry, such as `ir_*`.
    private static func shortenedEntries(for rewrites: [Effect]) -> [String] {
        let similarTables = Dictionary(grouping: rewrites.map(\.item), by: \.entryForSimilarTables)
        return rewrites.map { rewrite in
            if let sharedEntry = rewrite.item.entryForSimilarTables,
                similarTables[sharedEntry, default: []].count >= fewestSimilarTables
            {
                return sharedEntry
            }
            // If several columns were overwritten, use one entry for the whole table's values.
            let entryForAllValues = rewrite.item.label(of: .values)
            return rewrite.entries.count == 1 ? rewrite.entries[0] : entryForAllValues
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
