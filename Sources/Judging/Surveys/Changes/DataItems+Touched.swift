extension DataItems {
    /// Returns the databases, volumes and data folders that a change may have affected, directly or through their service.
    package func parts(touchedBy effects: [Effect], in survey: LabSurvey) -> [LabData.Part] {
        let reach = ReachOfChange(changedItems: effects.map(\.item), in: survey)
        return parts.filter(reach.includes)
    }
}

/// The items, servers, services and namespaces that a change has touched.
private struct ReachOfChange {
    private typealias Item = LabSurvey.Item

    /// The ids of the changed items, and of the items that contain them.
    private let ids: Set<String>
    /// The ids of the database servers with a server-wide change, such as a new role.
    ///
    /// Such a change affects all databases of the server.
    private let serverIDs: Set<String>
    private let services: Set<String>
    /// The namespaces of the changed Kubernetes objects.
    ///
    /// The objects of one app share a namespace. So all volume claims in these namespaces count as touched.
    private let namespaces: Set<Substring>
    /// The names that the databases of the touched services probably have.
    ///
    /// A survey does not show who connects to a database. But a database is usually named after its app, or
    /// after the app's user.
    private let likelyDatabases: Set<String>

    /// Finds the servers, namespaces, services and databases that the changed items may affect.
    init(changedItems items: [LabSurvey.Item], in survey: LabSurvey) {
        ids = Set(items.map(\.id) + items.compactMap(\.parentID))
        serverIDs = Self.idsOfServers(changedAsAWholeBy: items)
        namespaces = Set(items.compactMap(\.kubernetesNamespace))

        let programs = Self.unitsAndContainers(touchedBy: items, withIDs: ids, in: survey)
        services = Set(programs.map(\.service))
        // A database is usually named after its app, the app's user or the app's namespace.
        let appsAndUsers = programs.flatMap { [$0.shortName] + $0.list("users") }
        likelyDatabases = Set(appsAndUsers + namespaces.map(String.init))
    }

    /// Returns the ids of the database servers with a server-wide change, such as a new role.
    private static func idsOfServers(changedAsAWholeBy items: [Item]) -> Set<String> {
        let itemsOutsideDatabases = items.filter { $0.parentID == nil && $0.kind != .database }
        // An item such as a database user has its server's id in `server`. For the server itself, use its own id.
        return Set(itemsOutsideDatabases.map { item in item.server ?? item.id })
    }

    /// Whether the change may have affected a database, a volume or a data folder.
    func includes(_ part: LabData.Part) -> Bool {
        if ids.contains(part.label) { return true }
        if let server = part.server, serverIDs.contains(server.id) { return true }
        if let database = part.database, likelyDatabases.contains(database) { return true }
        return part.files.contains { includes(file: $0) }
    }

    /// Whether the change may have affected a file, directly or through its volume, top folder, service or namespace.
    private func includes(file: LabFile) -> Bool {
        if ids.contains(file.item.id) || ids.contains(file.root.id) { return true }
        if !services.isDisjoint(with: file.services) { return true }
        guard let claim = file.claim else { return false }
        let namespace = claim.prefix { $0 != "/" }
        return namespaces.contains(namespace)
    }

    /// Returns the systemd units and containers that a change has touched.
    ///
    /// A change to `/etc/nginx/nginx.conf` touches the unit `nginx`, because the path has the word `nginx` in it. The unit
    /// itself may look unchanged, since it can reload its settings without a restart.
    private static func unitsAndContainers(
        touchedBy items: [Item], withIDs ids: Set<String>, in survey: LabSurvey
    ) -> [Item] {
        var changedWords: Set<String> = []
        for item in items {
            let words = item.name.split { "/ .".contains($0) }
            for word in words { changedWords.insert("\(item.place) \(word)") }
        }
        return survey.items.filter { item in
            guard [.unit, .container].contains(item.kind) else { return false }
            return ids.contains(item.id) || changedWords.contains("\(item.place) \(item.shortName)")
        }
    }
}

extension LabSurvey.Item {
    /// The namespace of a Kubernetes object, such as `shop` for `shop/web`; nil for any other item.
    var kubernetesNamespace: Substring? {
        guard place == "kubernetes" else { return nil }
        return name.firstMatch(of: /([\w-]+)\//)?.1
    }

    /// The bare name of the item's service, such as `postgresql` for the unit `postgresql@15-main.service`.
    fileprivate var shortName: String { String(service.prefix { !" @".contains($0) }) }
}
