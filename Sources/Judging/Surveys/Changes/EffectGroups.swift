/// Sorts the effects of a change by the service or the database that each one belongs to.
package struct EffectGroups {
    /// The number of tables in one database, and how many of them the change has not touched.
    package struct Database {
        package let name: String
        package let tables: Int
        package let unchanged: Int
        /// Those of its largest tables in which no old row is lost or overwritten, the largest first.
        package let largestKept: [String]
    }

    /// How many tables of a database count as its largest.
    private static let largest = 5

    private let kept: KeptData
    private let serviceStemsByMachine: [String: Set<String>]
    private let ownersByFileID: [String: String]

    package init(of change: HarmlessEffects) {
        kept = change.kept
        let allItems = change.first.items + change.last.items
        let programs = allItems.filter { [.unit, .container].contains($0.kind) }
        let programsByMachine = Dictionary(grouping: programs, by: \.place)
        serviceStemsByMachine = programsByMachine.mapValues { programs in Set(programs.map(\.serviceStem)) }
        let allFiles = LabFile.all(in: change.first) + LabFile.all(in: change.last)
        ownersByFileID = Self.owners(of: allFiles, among: programs)
    }

    /// If several services own a file, the first in alphabetical order is used.
    private static func owners(of files: [LabFile], among programs: [LabSurvey.Item]) -> [String: String] {
        let programsByService = Dictionary(grouping: programs, by: \.service)
        var owners: [String: String] = [:]
        for file in files {
            let program = file.services.min().flatMap { service in programsByService[service]?.first }
            owners[file.item.id] = program?.serviceStem
        }
        return owners
    }

    /// Returns the name of the effect's group, such as `club: synapse` or `club: database erp`.
    package func name(for effect: Effect) -> String {
        let item = effect.item
        if item.kind == .database { return item.label }
        if let database = item.parentID, item.within.hasPrefix("database ") { return database }
        return "\(item.place): \(service(of: item) ?? "other changes")"
    }

    package func noun(for effect: Effect) -> String {
        if effect.isOfColumn { return "column" }
        if effect.item.isPackage { return "package" }
        // Only effects on files are joined, so a count above 1 always means files.
        return effect.count > 1 ? "file" : effect.item.kind.rawValue
    }

    /// Counts the tables of each database, and how many of them are unchanged.
    ///
    /// New tables are not counted, nor is a database that is gone or hidden. The result is sorted by database name.
    package func databases(after effects: [Effect]) -> [Database] {
        let presentIDs = Set(kept.after.items.map(\.id)).subtracting(kept.hiddenIDs)
        let unchangedIDs = presentIDs.subtracting(effects.map(\.item.id))
        let harmed = effects.filter { [.lost, .notSeen, .declared].contains($0.kind) }
        let keptIDs = presentIDs.subtracting(harmed.map(\.item.id))
        let tables = kept.data.contents.filter { table in
            table.isTableOfTheUser && table.parentID.map(presentIDs.contains) != false
        }
        let tablesByDatabase = Dictionary(grouping: tables) { $0.parentID ?? $0.place }
        return tablesByDatabase.sorted { $0.key < $1.key }.map { name, tables in
            let unchanged = tables.count { table in unchangedIDs.contains(table.id) }
            let largest = tables.filter { $0.count ?? 0 > 0 }.largestFirst.prefix(Self.largest)
            let intact = largest.filter { keptIDs.contains($0.id) && !$0.isOnlyCounted }
            return Database(
                name: name, tables: tables.count, unchanged: unchanged, largestKept: intact.map(\.name))
        }
    }

    private func service(of item: LabSurvey.Item) -> String? {
        if item.isPackage { return "packages" }
        if item.place == "kubernetes" { return item.kubernetesNamespace.map { "namespace \($0)" } }
        if [.unit, .timer, .container].contains(item.kind) { return item.serviceStem }
        return ownersByFileID[item.id] ?? service(namedInPathOf: item)
    }

    private func service(namedInPathOf item: LabSurvey.Item) -> String? {
        // A port has no path, so the name of the unit that listens on it is used.
        let path = item.kind == .port ? item.about["unit", default: ""] : item.name
        let names = path.split(separator: "/").map(LabSurvey.Item.stem)
        return names.first { serviceStemsByMachine[item.place]?.contains($0) == true }
    }
}

extension LabSurvey.Item {
    static let packagePrefix = "package "

    /// Whether this item is a table of the user's apps, and not the drill's own table of test records.
    var isTableOfTheUser: Bool {
        guard kind == .table, !hasTestRecordsOfDrill else { return false }
        // The survey adds a table "of large objects" to every PostgreSQL database. It counts only if it has rows.
        return name != "of large objects" || count != 0
    }

    fileprivate var isPackage: Bool { kind == .definition && name.hasPrefix(Self.packagePrefix) }

    /// The short service name of this unit or container, such as `redis` for `redis@cache.service`.
    fileprivate var serviceStem: String { about["project"] ?? Self.stem(of: name[...]) }

    fileprivate static func stem(of name: Substring) -> String { String(name.prefix { !"@.".contains($0) }) }
}
