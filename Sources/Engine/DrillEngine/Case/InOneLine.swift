extension [String: String] {
    /// All entries as `key: value` in one line, sorted by key.
    package var inOneLine: String {
        let entries = sorted { $0.key < $1.key }
        return entries.map { "\($0.key): \($0.value)" }.joined(separator: "; ")
    }
}
