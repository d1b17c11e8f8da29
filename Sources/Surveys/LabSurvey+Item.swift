extension LabSurvey {
    /// What an item is, in the order in which differences are reported.
    package enum Kind: String, Codable, Sendable, CaseIterable {
        case machine, server, database, table, sequence, view, role
        case claim, volume, folder, repository, file, mount, secret, policy
        case unit, timer, container, workload, node, port, crontab
        case cronJob = "cron job"

        /// Whether such an item may just be slow to start, and so is waited for.
        var starts: Bool { [.server, .unit, .timer, .container, .workload, .port].contains(self) }

        /// What its ``Item/count`` counts.
        var member: String {
            [.table: "row", .repository: "commit", .crontab: "job"][self] ?? "file"
        }
    }

    /// One thing in a lab.
    ///
    /// Each property has one rule of comparison, which is the same for all kinds.
    package struct Item: Codable, Sendable, Equatable {
        /// A machine's name, or `kubernetes` or `vault`.
        package var place: String
        package var kind: Kind
        package var name: String
        /// The kind and name of the item that contains it, such as `database club`; empty if none does.
        package var within = ""
        /// What must stay the same, such as its owner.
        package var facts: [String: String] = [:]
        /// What it must go on doing, such as `runs` or `grants SELECT to backup`; it may do more.
        package var states: [String] = []
        /// A number that must not go back.
        package var position: Int?
        /// How many rows, commits, jobs or files it has, which must not become fewer.
        package var count: Int?
        /// What is never compared, and helps to reach it, such as a database's port.
        package var about: [String: String] = [:]
        /// The sorted checksums of its rows, none of which may be missing later; nil if they were only counted.
        var rows: Checksums?
        /// The columns of a small table, and the checksums of its cells, row by row.
        var columns: [String]?
        var cells: Checksums?

        package init(_ kind: Kind, _ name: String, in place: String, states: [String] = []) {
            (self.kind, self.name, self.place, self.states) = (kind, name, place, states)
        }

        /// How messages and `mayDiffer` name it, such as `db: table payments`.
        package var label: String { "\(place): \(kind.rawValue) \(name)" }

        var id: String { within.isEmpty ? label : "\(label) in \(within)" }
        var parentID: String? { within.isEmpty ? nil : "\(place): \(within)" }

        /// The name that it shares with the items of its kind beside it, such as the files of one folder.
        var family: String {
            "\(place): \(kind.rawValue) \(name[..<(name.lastIndex(of: "/") ?? name.startIndex)]) in \(within)"
        }

        /// Whether it is too large for its content to be compared.
        var isOnlyCounted: Bool {
            (count != nil && rows == nil) || (kind == .file && facts["content"] == nil)
        }
    }
}
