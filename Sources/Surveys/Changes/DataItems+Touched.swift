extension DataItems {
    /// The parts in which a change has done something, or whose service it has touched.
    package func parts(touchedBy effects: [Effect], in survey: LabSurvey) -> [LabData.Part] {
        let items = effects.map(\.item)
        let ids = Set(items.flatMap { [$0.id, $0.parentID] }.compactMap(\.self))
        // A role belongs to all databases of its server.
        let servers = Set(
            items.filter { $0.within.isEmpty && $0.kind != .database }.map { $0.server ?? $0.id })
        // A service that reloads its settings is not restarted, so a path or a package with its name counts too.
        let names = Set(
            items.flatMap { item in item.name.split { "/ .".contains($0) }.map { "\(item.place) \($0)" } })
        let running = survey.items.filter { item in
            [.unit, .container].contains(item.kind)
                && (ids.contains(item.id) || names.contains("\(item.place) \(item.shortName)"))
        }
        let services = Set(running.map(\.service))
        // The objects of one app share a namespace.
        let namespaces = Set(
            items.filter { $0.place == "kubernetes" }.compactMap { $0.name.firstMatch(of: /([\w-]+)\//)?.1 })
        // Nothing shows who connects to a database, but it usually has the name of its app or of the app's user.
        let clients = Set(running.flatMap { [$0.shortName] + $0.list("users") } + namespaces.map(String.init))
        return parts.filter { part in
            ids.contains(part.label) || part.server.map { servers.contains($0.id) } == true
                || part.database.map(clients.contains) == true
                || part.files.contains { file in
                    ids.contains(file.item.id) || ids.contains(file.root.id)
                        || !services.isDisjoint(with: file.services)
                        || file.claim.map { namespaces.contains($0.prefix { $0 != "/" }) } == true
                }
        }
    }
}

extension LabSurvey.Item {
    /// Such as `postgresql` for the unit `postgresql@15-main.service`.
    fileprivate var shortName: String { String(service.prefix { !" @".contains($0) }) }
}
