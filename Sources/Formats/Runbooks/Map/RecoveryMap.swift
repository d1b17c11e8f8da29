/// RECOVERY_MAP.md: which drill plays which section, its budgets, and its last result.
package struct RecoveryMap: Sendable {
    /// One drill of one section in one profile.
    package struct Row: Sendable, Hashable {
        /// The map's file name, for messages.
        package let file: String
        /// The row's line.
        package let line: Int
        /// The profile, a folder under `Fixtures/`, for example `cluster`.
        package let profile: String
        /// The section's title, white space normalised.
        package let section: String
        /// The suite that plays it, for example `VaultSeal`.
        package let drill: String
        /// The cases of the suite, in the map's order; at least one.
        package let cases: [String]
        /// The change classes that the drill covers; at least one.
        package let changeClasses: [ChangeClass]
        /// How long the recovery may take.
        package let recoveryBudget: RecoveryBudget
        /// How much may be lost.
        package let lossBudget: LossBudget
        /// The section's digest when it was drilled last, 64 lower-case hex digits; nil before that.
        package let sectionSHA256: String?
        /// The last verdict, as written in the map; nil before the first.
        package let lastVerdict: String?
        /// The date of the last verdict, as written in the map.
        package let date: String?
        /// The last recovery time, as written in the map.
        package let recovery: String?
        /// The positions of the four columns that `drillctl map update` writes, counted from 0, in the order of
        /// `Written`.
        let writtenPlaces: [Int]
    }

    /// The file's name for messages, for example `RECOVERY_MAP.md`.
    package let name: String
    /// The path it was read from, or the name if it was made from a text.
    package let path: String
    /// The rows of all its tables, in the order of their lines.
    package let rows: [Row]
    /// The sections that are waived, in the order of their lines.
    package let waivers: [Waiver]

    /// Reads a map from a file; throws an error with everything that is wrong in it, by line.
    package init(contentsOf path: String) throws(RunbookError) {
        let name = path.split(separator: "/").last.map(String.init) ?? path
        try self.init(text: FileText.read(path), name: name, path: path)
    }

    /// Reads a map from a text.
    ///
    /// Every table with a column "drill" is part of the map. Every other table with a column "waived until" lists
    /// waivers. The rest is for people.
    ///
    /// - Throws: `RunbookError` for a missing or repeated column, an empty mandatory cell, an unknown change class, a
    ///   bad budget, digest or day, a second row for the same profile, section and drill, and a second waiver for the
    ///   same profile and section.
    package init(text: String, name: String) throws(RunbookError) {
        try self.init(text: text, name: name, path: name)
    }

    private init(text: String, name: String, path: String) throws(RunbookError) {
        var reader = RecoveryMapReader(text: text, name: name)
        (rows, waivers) = try reader.read()
        self.name = name
        self.path = path
    }

    /// The row of a drill in a profile.
    ///
    /// - Throws: `RunbookError` if there is none, or if the drill plays several sections and `section` does not say
    ///   which.
    package func row(profile: String, drill: String, section: String? = nil) throws(RunbookError) -> Row {
        let found = rows(profile: profile).filter {
            $0.drill == drill && (section == nil || $0.section == section?.whitespaceNormalised)
        }
        if found.count == 1 { return found[0] }
        let what = "drill \(drill)" + (section.map { " of section \"\($0)\"" } ?? "")
        if found.isEmpty {
            throw RunbookError(file: path, "no row has \(what) in profile \(profile); add one")
        }
        let lines = found.map { "\($0.line)" }.joined(separator: " and ")
        throw RunbookError(
            file: name, line: found[1].line,
            "\(what) has several rows in profile \(profile), at lines \(lines); say which section")
    }

    /// The rows of a profile, in the order of their lines.
    package func rows(profile: String) -> [Row] {
        rows.filter { $0.profile == profile }
    }
}
