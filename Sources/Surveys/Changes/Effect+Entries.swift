import Basics

extension [Effect] {
    /// Up to so many columns are declared one by one, and at least so many similar tables share one entry.
    private static let few = 3

    /// The entries of `--may-differ` that declare all these losses, in a list that a person can read.
    ///
    /// An entry for rewritten values may name several tables, but it never excuses a row that is gone.
    package var entries: [String] {
        let rewrites = filter(\.isRewrite)
        guard rewrites.flatMap(\.entries).count > Self.few else { return flatMap(\.entries).distinct }
        let families = Dictionary(grouping: rewrites.map(\.item), by: \.entryForSimilarTables)
        let ofRewrites = rewrites.flatMap { rewrite -> [String] in
            if let shared = rewrite.item.entryForSimilarTables,
                families[shared, default: []].count >= Self.few
            {
                return [shared]
            }
            return rewrite.entries.count == 1 ? rewrite.entries : [rewrite.item.label(of: .values)]
        }
        return (filter { !$0.isRewrite }.flatMap(\.entries) + ofRewrites).distinct
    }
}

extension LabSurvey.Item {
    /// The entry for the values of all tables with the same prefix, such as `ir_`; nil if its name has no prefix.
    fileprivate var entryForSimilarTables: String? {
        guard let prefix = name.prefixMatch(of: /[A-Za-z0-9]+[_.]/) else { return nil }
        var similar = self
        similar.name = "\(prefix.output)*"
        return similar.label(of: .values)
    }
}
