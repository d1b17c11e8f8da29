import Basics

extension RecoveryMap.Row {
    /// The SHA-256 of the columns that people edit, in lower-case hex; the columns written after drills do not change
    /// it.
    ///
    /// It is computed over `column: value` lines in the map's order, with lists separated as in the map.
    package var sha256: String {
        """
        profile: \(profile)
        section: \(section)
        drill: \(drill)
        cases: \(cases.joined(separator: "; "))
        change classes: \(changeClasses.map(\.rawValue).joined(separator: ", "))
        recovery budget: \(recoveryBudget.text)
        loss budget: \(lossBudget.text)

        """.utf8.sha256
    }
}
