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
    private let touchedIDs: Set<String>
    /// A server-wide change, such as a new role, affects all databases of the server.
    private let whollyChangedServerIDs: Set<String>
    private let services: Set<String>
    /// All volume claims in these namespaces count as touched, because the objects of one app share a namespace.
    private let namespaces: Set<Substring>
    /// The names that the databases of the touched services probably have.
    ///
    /// A survey does not show who connects to a database. But a database is usually named after its app, or
    /// after the app's user.
    private let likelyDatabases: Set<String>

    init(changedItems items: [LabSurvey.Item], in survey: LabSurvey) {
        touchedIDs = Set(items.map(\.id) + items.compactMap(\.parentID))
        whollyChangedServerIDs = Self.idsOfServers(changedAsAWholeBy: items)
        namespaces = Set(items.compactMap(\.kubernetesNamespace))

        let programs = Self.unitsAndContainers(touchedBy: items, withIDs: touchedIDs, in: survey)
        services = Set(programs.map(\.service))
        let appsAndUsers = programs.flatMap { [$0.shortName] + $0.list("users") }
        likelyDatabases = Set(appsAndUsers + namespaces.map(String.init))
    }

    private static func idsOfServers(changedAsAWholeBy items: [Item]) -> Set<String> {
        let itemsOutsideDatabases = items.filter { $0.parentID == nil && $0.kind != .database }
        // A server itself has no `server`.
        return Set(itemsOutsideDatabases.map { item in item.server ?? item.id })
    }

    func includes(_ part: LabData.Part) -> Bool {
        if touchedIDs.contains(part.label) { return true }
        if let server = part.server, whollyChangedServerIDs.contains(server.id) { return true }
        if let database = part.database, likelyDatabases.contains(database) { return true }
        return part.files.contains { includes(file: $0) }
    }

    private func includes(file: LabFile) -> Bool {
        if touchedIDs.contains(file.item.id) || touchedIDs.contains(file.root.id) { return true }
        if !services.isDisjoint(with: file.services) { return true }
        guard let claim = file.claim else { return false }
        let namespace = claim.prefix { $0 != "/" }
        return namespaces.contains(namespace)
    }

    /// A change to `/etc/nginx/nginx.conf` touches the unit `nginx`, because the path has the word `nginx` in it.
    ///
    /// The unit itself may look unchanged, since it can reload its settings without a restart.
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
