extension [String: String] {
    package var inOneLine: String {
        let entries = sorted { $0.key < $1.key }
        return entries.map { "\($0.key): \($0.value)" }.joined(separator: "; ")
    }
}
