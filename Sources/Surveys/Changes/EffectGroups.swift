/// Sorts the effects of a change by the service or the database that each one belongs to.
package struct EffectGroups {
    /// The number of tables in one database, and how many of them the change has not touched.
    package struct Database {
        package let name: String
        package let tables: Int
        package let unchanged: Int
    }

    private let kept: KeptData
    /// The names of the units and containers, by their machines.
    private let services: [String: Set<String>]
    /// The service that owns a file, by the file's id.
    private let owners: [String: String]

    package init(of change: HarmlessEffects) {
        kept = change.kept
        let allItems = change.first.items + change.last.items
        let programs = allItems.filter { [.unit, .container].contains($0.kind) }
        var services: [String: Set<String>] = [:]
        var stemsByService: [String: String] = [:]
        for program in programs {
            services[program.place, default: []].insert(program.serviceStem)
            if stemsByService[program.service] == nil {
                stemsByService[program.service] = program.serviceStem
            }
        }
        self.services = services

        var owners: [String: String] = [:]
        for file in LabFile.all(in: change.first) + LabFile.all(in: change.last) {
            owners[file.item.id] = file.services.min().flatMap { stemsByService[$0] }
        }
        self.owners = owners
    }

    /// Returns the name of the effect's group, such as `club: synapse` or `club: database erp`.
    package func name(for effect: Effect) -> String {
        let item = effect.item
        if item.kind == .database { return item.label }
        if let database = item.parentID, item.within.hasPrefix("database ") { return database }
        return "\(item.place): \(service(of: item) ?? "other changes")"
    }

    /// Returns the noun that is used to count effects like this one, such as `table` or `file`.
    package func noun(for effect: Effect) -> String {
        if effect.isOfColumn { return "column" }
        if effect.item.isPackage { return "package" }
        // An effect covers several items if the effects on many files were joined.
        return effect.count > 1 ? "file" : effect.item.kind.rawValue
    }

    /// Counts all tables and the unchanged tables of each database that had tables before the change.
    ///
    /// A table counts as unchanged if both surveys have it, and none of the effects concerns it. The result is sorted by
    /// the names of the databases.
    package func databases(after effects: [Effect]) -> [Database] {
        let unchangedIDs = Set(kept.after.items.map(\.id)).subtracting(effects.map(\.item.id))
        let tables = kept.data.contents.filter(\.isTableOfTheUser)
        let tablesByDatabase = Dictionary(grouping: tables) { $0.parentID ?? $0.place }
        return tablesByDatabase.sorted { $0.key < $1.key }.map { name, tables in
            let unchanged = tables.count { table in unchangedIDs.contains(table.id) }
            return Database(name: name, tables: tables.count, unchanged: unchanged)
        }
    }

    private func service(of item: LabSurvey.Item) -> String? {
        if item.isPackage { return "packages" }
        if item.place == "kubernetes" { return item.kubernetesNamespace.map { "namespace \($0)" } }
        if [.unit, .timer, .container].contains(item.kind) { return item.serviceStem }
        if let owner = owners[item.id] { return owner }
        // Look for the name of a service in the item's path, such as `nginx` in /etc/nginx/nginx.conf. A port has no
        // path, so the name of the unit that listens on it is used.
        let path = item.kind == .port ? item.about["unit", default: ""] : item.name
        let names = path.split(separator: "/").map(LabSurvey.Item.stem)
        return names.first { services[item.place]?.contains($0) == true }
    }
}

extension LabSurvey.Item {
    /// The beginning of the name of an item that stands for a Debian package.
    static let packagePrefix = "package "

    /// Whether this item is a table of the user's apps.
    ///
    /// Two tables are not: the table into which a drill writes its test records, and an empty table `of large objects`.
    /// The survey lists that table for every PostgreSQL database.
    fileprivate var isTableOfTheUser: Bool {
        guard kind == .table, !name.contains(/drill.ledger/) else { return false }
        return name != "of large objects" || count != 0
    }

    fileprivate var isPackage: Bool { kind == .definition && name.hasPrefix(Self.packagePrefix) }

    /// The bare name of a unit's or a container's service, such as `redis` for `redis@cache.service`.
    fileprivate var serviceStem: String { about["project"] ?? Self.stem(of: name[...]) }

    fileprivate static func stem(of name: Substring) -> String { String(name.prefix { !"@.".contains($0) }) }
}
