package import FaultsAndProbes
import Runbooks
import StrictYAML
package import Surveys

/// A database or a data folder of a running lab.
package struct FoundData: Sendable {
    package var store: MachineStore
    /// The store's name in the manifest.
    package var name: String
    /// The claims in which it is kept.
    package var claims: [String] = []

    package init(
        _ kind: MachineStore.Kind, _ name: String, in place: MachineStore.Place, _ settings: [String: String?]
    ) {
        store = MachineStore(kind, in: place, settings)
        let plain = name.lowercased().replacing(/[^a-z0-9]+/, with: "-").drop { !$0.isLetter }
        self.name = plain.isEmpty ? kind.rawValue : String(plain)
    }

    /// Makes the names unique, by adding the machine or the namespace (and then a number) to a name that is already taken.
    static func namedApart(_ all: [FoundData]) -> [FoundData] {
        var taken: Set<String> = []
        return all.map { data in
            var data = data
            let longer = "\(data.name)-\(data.namespace)"
            let names = [data.name, longer] + (0...taken.count).map { "\(longer)-\($0 + 2)" }
            data.name = names.first { !taken.contains($0) } ?? longer
            taken.insert(data.name)
            return data
        }
    }

    package var label: String {
        "\(store.settings["path"] ?? name) \(store.machine == nil ? "in" : "on") \(store.whereabouts)"
    }
    /// The namespace of its pod or claim, or its machine.
    var namespace: String { String(store.whereabouts.prefix { $0 != "/" }) }

    package var yaml: String {
        let place =
            store.replicas.isEmpty
            ? store.whereabouts : YAMLText.list([store.whereabouts] + store.replicas)
        return "{use: \(store.kind.rawValue), \(keys(at: place))}"
    }
    package var deletion: String { "{use: data.delete, kind: \(store.kind.rawValue), \(keys)}" }

    package var drop: String { "{use: database.drop, kind: \(store.kind.rawValue), \(keys)}" }

    private var keys: String { keys(at: store.whereabouts) }

    private func keys(at place: String) -> String {
        "\(store.place.entry.key): \(place)"
            + store.kind.keys.compactMap { key in
                store.settings[key].map { ", \(key): \(YAMLText.quoted($0))" }
            }.joined()
    }

    /// Whether it is one of the databases of a server.
    package var isInServer: Bool { [.postgres, .mariadb].contains(store.kind) }

    /// Whether this store is in the given part, which is a database of a server or a Redis.
    package func `is`(_ part: LabData.Part) -> Bool {
        part.server.map(isServed) == true && part.database == store.settings["database"]
    }

    package func isServed(by server: LabSurvey.Item) -> Bool {
        guard server.name.lowercased().hasPrefix(store.kind.rawValue) else { return false }
        return switch server.home {
        case .pod(let name): store.machine == nil && name.hasPrefix("\(namespace)/")
        case .container(let name): server.place == store.machine && name == store.settings["container"]
        case nil: server.place == store.machine && store.settings["container"] == nil
        }
    }
}
