/// Sorts the effects of a change by the service or the database that each one belongs to.
package struct EffectGroups {
    /// The tables of one database, and how many of them a change has left as they were.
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
        let running = (change.first.items + change.last.items).filter {
            [.unit, .container].contains($0.kind)
        }
        services = Dictionary(grouping: running, by: \.place).mapValues { Set($0.map(\.serviceStem)) }
        let stems = Dictionary(running.map { ($0.service, $0.serviceStem) }) { first, _ in first }
        var owners: [String: String] = [:]
        for file in LabFile.all(in: change.first) + LabFile.all(in: change.last) {
            owners[file.item.id] = file.services.min().flatMap { stems[$0] }
        }
        self.owners = owners
    }

    /// Such as `club: synapse` or `club: database erp`.
    package func name(for effect: Effect) -> String {
        let item = effect.item
        if item.kind == .database { return item.label }
        if let database = item.parentID, item.within.hasPrefix("database ") { return database }
        return "\(item.place): \(service(of: item) ?? "other changes")"
    }

    /// The word by which several such effects are counted, such as `table` or `file`.
    package func noun(for effect: Effect) -> String {
        if effect.isOfColumn { return "column" }
        if effect.item.isPackage { return "package" }
        return effect.count > 1 ? "file" : effect.item.kind.rawValue
    }

    /// Each database of the base that has tables; a table counts as unchanged if it was compared and has no effect.
    package func databases(after effects: [Effect]) -> [Database] {
        let same = Set(kept.after.items.map(\.id)).subtracting(effects.map(\.item.id))
        let tables = kept.data.contents.filter { item in
            let isOurs =
                item.name.contains(/drill.ledger/) || item.name == "of large objects" && item.count == 0
            return item.kind == .table && !isOurs
        }
        return Dictionary(grouping: tables) { $0.parentID ?? $0.place }.sorted { $0.key < $1.key }.map {
            name, tables in
            Database(name: name, tables: tables.count, unchanged: tables.count { same.contains($0.id) })
        }
    }

    private func service(of item: LabSurvey.Item) -> String? {
        if item.isPackage { return "packages" }
        if item.place == "kubernetes" {
            return item.name.firstMatch(of: /([\w-]+)\//).map { "namespace \($0.1)" }
        }
        if [.unit, .timer, .container].contains(item.kind) { return item.serviceStem }
        if let owner = owners[item.id] { return owner }
        // A path such as /etc/nginx/nginx.conf names its service, and a port has the name of its unit.
        let path = item.kind == .port ? item.about["unit", default: ""] : item.name
        let names = path.split(separator: "/").map(LabSurvey.Item.stem)
        return names.first { services[item.place]?.contains($0) == true }
    }
}

extension LabSurvey.Item {
    /// The beginning of the name of an item that stands for a Debian package.
    static let packagePrefix = "package "

    fileprivate var isPackage: Bool { kind == .definition && name.hasPrefix(Self.packagePrefix) }

    /// The name of a unit's or a container's service, without an instance or an ending.
    fileprivate var serviceStem: String { about["project"] ?? Self.stem(of: name[...]) }

    fileprivate static func stem(of name: Substring) -> String { String(name.prefix { !"@.".contains($0) }) }
}
