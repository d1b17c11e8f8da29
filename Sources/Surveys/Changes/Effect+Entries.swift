import Basics

extension [Effect] {
    /// If overwritten values need more `--may-differ` entries than this, the entries are shortened.
    private static let mostPlainEntries = 3
    /// If at least this many tables have the same prefix, such as `ir_`, one `--may-differ` entry covers them all.
    private static let fewestSimilarTables = 3

    /// The arguments for `--may-differ` with which a user can allow all these losses.
    ///
    /// If many values were overwritten, one entry may cover the values of several tables, so that the list stays short.
    /// Such an entry never allows a row to be deleted.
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
    /// Tables whose names have the same prefix get the same entry, if there are at least ``fewestSimilarTables`` of them.
    private static func shortenedEntries(for rewrites: [Effect]) -> [String] {
        let similarTables = Dictionary(grouping: rewrites.map(\.item), by: \.entryForSimilarTables)
        return rewrites.map { rewrite in
            if let sharedEntry = rewrite.item.entryForSimilarTables,
                similarTables[sharedEntry, default: []].count >= fewestSimilarTables
            {
                return sharedEntry
            }
            // One entry for all values of the table replaces the entries for several of its columns.
            let entryForAllValues = rewrite.item.label(of: .values)
            return rewrite.entries.count == 1 ? rewrite.entries[0] : entryForAllValues
        }
    }
}

extension LabSurvey.Item {
    /// A `--may-differ` entry that allows other values in all tables with this table's prefix.
    ///
    /// For the table `ir_model`, it covers `ir_*`. It is nil if the table's name has no prefix.
    fileprivate var entryForSimilarTables: String? {
        guard let prefix = name.prefixMatch(of: /[A-Za-z0-9]+[_.]/) else { return nil }
        var similar = self
        similar.name = "\(prefix.output)*"
        return similar.label(of: .values)
    }
}
