extension DataItems {
    /// Returns the parts of the data that a change has touched, either directly or through their service.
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
    /// The ids of the servers in which something outside any one database has changed, such as a role.
    ///
    /// Such a change affects all databases of the server.
    private let serverIDs: Set<String>
    private let services: Set<String>
    /// The Kubernetes namespaces of the changed objects, since the objects of one app share a namespace.
    private let namespaces: Set<Substring>
    /// The names that the databases of the touched services probably have.
    ///
    /// A survey does not show who connects to a database. But a database is usually named after its app, or
    /// after the app's user.
    private let likelyDatabases: Set<String>

    init(changedItems items: [LabSurvey.Item], in survey: LabSurvey) {
        ids = Set(items.map(\.id) + items.compactMap(\.parentID))
        let serverWideItems = items.filter { $0.within.isEmpty && $0.kind != .database }
        serverIDs = Set(serverWideItems.map { $0.server ?? $0.id })
        namespaces = Set(items.compactMap(\.kubernetesNamespace))

        let programs = Self.unitsAndContainers(touchedBy: items, withIDs: ids, in: survey)
        services = Set(programs.map(\.service))
        let appsAndUsers = programs.flatMap { [$0.shortName] + $0.list("users") }
        likelyDatabases = Set(appsAndUsers + namespaces.map(String.init))
    }

    func includes(_ part: LabData.Part) -> Bool {
        if ids.contains(part.label) { return true }
        if let server = part.server, serverIDs.contains(server.id) { return true }
        if let database = part.database, likelyDatabases.contains(database) { return true }
        return part.files.contains { includes(file: $0) }
    }

    private func includes(file: LabFile) -> Bool {
        if ids.contains(file.item.id) || ids.contains(file.root.id) { return true }
        if !services.isDisjoint(with: file.services) { return true }
        guard let claim = file.claim else { return false }
        let namespace = claim.prefix { $0 != "/" }
        return namespaces.contains(namespace)
    }

    /// Returns the units and containers that have changed, or whose name is in the name of a changed item.
    ///
    /// A service may reload its settings without a restart. So an edit of `/etc/nginx/nginx.conf`, or an
    /// upgrade of the package `nginx`, also counts as touching the unit `nginx`.
    private static func unitsAndContainers(
        touchedBy items: [Item], withIDs ids: Set<String>, in survey: LabSurvey
    ) -> [Item] {
        var placedWords: Set<String> = []
        for item in items {
            let words = item.name.split { "/ .".contains($0) }
            for word in words { placedWords.insert("\(item.place) \(word)") }
        }
        return survey.items.filter { item in
            guard [.unit, .container].contains(item.kind) else { return false }
            return ids.contains(item.id) || placedWords.contains("\(item.place) \(item.shortName)")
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
