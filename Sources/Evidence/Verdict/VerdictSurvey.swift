extension Verdict {
    /// The comparison of the lab before the fault with the lab after the recovery: names and counts, never content.
    package struct Survey: Codable, Sendable, Equatable {
        /// How many were compared, by the noun for them, such as `table` or `row`.
        package let compared: [String: Int]
        /// What is not as it was, one sentence each.
        package let differences: [String]
        /// What is not as it was, and the case's `mayDiffer` allows.
        package let declared: [String]
        /// What was compared only in part or not at all, because it also changes in a healthy lab.
        package let changesByItself: [String]
        /// What is so large that only its count or size was compared.
        package let onlyCounted: [String]
        /// What could not be read, with the reason.
        package let notRead: [String]
        /// How long the surveys before the fault and after the recovery took together.
        package let seconds: Double

        /// Keeps the first hundred entries of each list.
        package init(
            compared: [String: Int], differences: [String], declared: [String], changesByItself: [String],
            onlyCounted: [String], notRead: [String], seconds: Double
        ) {
            func cut(_ list: [String]) -> [String] {
                list.prefix(100) + (list.count > 100 ? ["and \(list.count - 100) more"] : [])
            }
            (self.compared, self.differences, self.declared) = (compared, cut(differences), cut(declared))
            (self.changesByItself, self.onlyCounted) = (cut(changesByItself), cut(onlyCounted))
            (self.notRead, self.seconds) = (cut(notRead), (seconds * 100).rounded() / 100)
        }

        /// What was compared, such as `3500 rows, 12 units, 1 database`.
        package var scope: String {
            compared.sorted { ($1.value, $0.key) < ($0.value, $1.key) }.map { noun, count in
                "\(count) " + (count == 1 ? noun : noun.hasSuffix("y") ? noun.dropLast() + "ies" : noun + "s")
            }.joined(separator: ", ")
        }
    }
}
