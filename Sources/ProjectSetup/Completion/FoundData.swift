import DrillComponents
import Runbooks
import Surveys

/// A database or a data folder of a running lab.
struct FoundData: Sendable {
    var store: MachineStore
    /// The store's name in the manifest.
    var name: String
    /// The claims in which it is kept.
    var claims: [String] = []

    init(
        _ kind: MachineStore.Kind, _ name: String, in place: MachineStore.Place, _ settings: [String: String?]
    ) {
        store = MachineStore(kind, in: place, settings)
        let plain = name.lowercased().replacing(/[^a-z0-9]+/, with: "-").drop { !$0.isLetter }
        self.name = plain.isEmpty ? kind.rawValue : String(plain)
    }

    /// All on these machines, each with a name of its own.
    static func all(in survey: LabSurvey, on machines: [String]) -> [FoundData] {
        let databases = survey.items(.database).filter { !$0.isExtra }.compactMap { database($0, in: survey) }
        let ofUnits = survey.items(.port).filter { $0.about["program"] == "redis-server" }.map {
            FoundData(.redis, "redis", in: .machine($0.place), ["port": $0.name == "6379" ? nil : $0.name])
        }
        let ofContainers = survey.items(.container).filter {
            $0.about["image"]?.contains(/(^|\/)(redis|valkey)(:|$)/) == true
        }
        .map { FoundData(.redis, $0.name, in: .machine($0.place), ["container": $0.name]) }
        let folders = (survey.items(.volume) + survey.items(.folder)).filter {
            $0.within.isEmpty && !$0.isExtra
        }.compactMap {
            item in
            item.about["path"].map {
                FoundData(.folder, item.name.fileName, in: .machine(item.place), ["path": $0])
            }
        }
        let all = databases + ofUnits + ofContainers + folders
        return namedApart(all.filter { machines.contains($0.store.whereabouts) })
    }

    /// These, with the machine or the namespace added to each name that is taken.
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

    static func database(_ item: LabSurvey.Item, in survey: LabSurvey) -> FoundData? {
        guard let kind = item.about["engine"].flatMap(MachineStore.Kind.init), item.about["standbyOf"] == nil
        else { return nil }
        guard let name = item.about["database"] else {
            return item.about["path"].map {
                FoundData(kind, $0.fileName, in: .machine(item.place), ["path": $0])
            }
        }
        // The survey has a table for the large objects of every database.
        let hasTables = survey.items(.table).contains {
            $0.place == item.place && $0.within == "database \(item.name)" && $0.name != "of large objects"
        }
        guard name != "postgres" || hasTables else { return nil }
        let container = item.about["where"]?.firstMatch(of: /in container (\S+)/).map { String($0.1) }
        let port = item.about["port"] == "5432" ? nil : item.about["port"]
        return FoundData(
            kind, name, in: .machine(item.place), ["container": container, "port": port, "database": name])
    }

    var label: String {
        "\(store.settings["path"] ?? name) \(store.machine == nil ? "in" : "on") \(store.whereabouts)"
    }
    /// The namespace of its pod or claim, or its machine.
    var namespace: String { String(store.whereabouts.prefix { $0 != "/" }) }

    var yaml: String { "{use: \(store.kind.rawValue), \(keys)}" }
    var deletion: String { "{use: data.delete, kind: \(store.kind.rawValue), \(keys)}" }

    var drop: String { "{use: database.drop, kind: \(store.kind.rawValue), \(keys)}" }

    private var keys: String {
        "\(store.place.entry.key): \(store.whereabouts)"
            + store.kind.keys.compactMap { key in
                store.settings[key].map { ", \(key): \(ProjectDraft.quoted($0))" }
            }.joined()
    }

    /// Whether it is one of the databases of a server.
    var isInServer: Bool { [.postgres, .mariadb].contains(store.kind) }

    /// Whether it is the store in a database of a server, or in Redis.
    func `is`(_ part: LabData.Part) -> Bool {
        part.server.map(isServed) == true && part.database == store.settings["database"]
    }

    func isServed(by server: LabSurvey.Item) -> Bool {
        guard server.name.lowercased().hasPrefix(store.kind.rawValue) else { return false }
        let home = server.about["where", default: ""]
        guard let machine = store.machine else { return home.hasPrefix("in pod \(namespace)/") }
        return server.place == machine
            && home.firstMatch(of: /in container (\S+)/).map { String($0.1) } == store.settings["container"]
    }
}
