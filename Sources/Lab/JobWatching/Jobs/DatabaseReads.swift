import EmbeddedPython
import FaultsAndProbes
import Provisioning

/// How often the tables of one database have been read, as its server counts that.
struct DatabaseReads {
    let store: MachineStore
    /// How often the store's records were read; only a dump of the whole database reads them.
    let ofRecords: Int
    /// The full reads of each other table, by its name.
    private let ofTables: [Substring: (count: Int, hasRows: Bool)]

    /// Nil if the server does not count its reads.
    init?(of store: MachineStore, in lab: LabAccess) async {
        guard let printed = try? await lab.run("\(store.readCount); \(store.tableScans)", of: store),
            let count = Int(printed.prefix(while: \.isNumber))
        else { return nil }
        self.store = store
        ofRecords = count
        let tables = printed.matches(of: /table\t([^\t]+)\t(\d+)\t([tf])/).map {
            ($0.1, (Int($0.2) ?? 0, $0.3 == "t"))
        }
        ofTables = Dictionary(tables) { first, _ in first }
    }

    func hasScannedAllTables(since earlier: Self) -> Bool {
        let filled = ofTables.filter(\.value.hasRows).keys.map(String.init)
        return !filled.isEmpty && unscannedTables(since: earlier).isDisjoint(with: filled)
    }

    func unscannedTables(since earlier: Self) -> Set<String> {
        Set(ofTables.filter { name, now in now.count == earlier.ofTables[name]?.count }.keys.map(String.init))
    }

    /// Whether these files contain a value from each table, since a scan alone may be the app's and not a backup.
    ///
    /// This check reads each table itself, so it raises the read counts.
    func isEachTable(in files: [String: Set<String>], of lab: LabAccess) async -> Bool {
        let paths = files.filter { !$1.isEmpty }.mapValues { $0.sorted().joined(separator: "\n") }
        guard !paths.isEmpty, let printed = try? await lab.run(store.tableMarks, of: store) else {
            return false
        }
        let tables = printed.split(separator: "\n").map { $0.split(separator: "\t").map(String.init) }
        let search = ["python3", "-ISc", Python.Components.marks] + tables.joined()
        let found = try? await lab.lines(on: Array(paths.keys), input: paths) { _ in
            search.map(\.asShellWord).joined(separator: " ")
        }
        let marks = Set((found ?? [:]).values.joined())
        return !tables.isEmpty && tables.allSatisfy { !marks.isDisjoint(with: $0) }
    }
}
