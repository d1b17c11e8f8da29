import DrillComponents
import Runbooks
import Surveys

/// A database or a data folder of a running lab.
struct FoundData: Sendable {
    var store: MachineStore
    /// The store's name in the manifest.
    var name: String
    /// A scheduled job that seems to copy it, and that has run without an error.
    var backup: LabCommand?

    private init(_ kind: MachineStore.Kind, _ name: String, on machine: String, _ settings: [String: String?])
    {
        store = MachineStore(kind, on: machine, settings)
        let plain = name.lowercased().replacing(/[^a-z0-9]+/, with: "-").drop { !$0.isLetter }
        self.name = plain.isEmpty ? kind.rawValue : String(plain)
    }

    /// All on these machines, each with a name of its own.
    static func all(in survey: LabSurvey, on machines: [String]) -> [FoundData] {
        let databases = survey.items(.database).filter { !$0.isExtra }.compactMap { database($0, in: survey) }
        let ofUnits = survey.items(.port).filter { $0.about["program"] == "redis-server" }.map {
            FoundData(.redis, "redis", on: $0.place, ["port": $0.name == "6379" ? nil : $0.name])
        }
        let ofContainers = survey.items(.container).filter {
            $0.about["image"]?.contains(/(^|\/)(redis|valkey)(:|$)/) == true
        }
        .map { FoundData(.redis, $0.name, on: $0.place, ["container": $0.name]) }
        let folders = (survey.items(.volume) + survey.items(.folder)).filter {
            $0.within.isEmpty && !$0.isExtra
        }.compactMap {
            item in
            item.about["path"].map { FoundData(.folder, item.name.fileName, on: item.place, ["path": $0]) }
        }
        var taken: Set<String> = []
        return (databases + ofUnits + ofContainers + folders).filter { machines.contains($0.store.machine) }
            .map { data in
                var data = data
                let longer = "\(data.name)-\(data.store.machine)"
                let names = [data.name, longer] + (0...taken.count).map { "\(longer)-\($0 + 2)" }
                data.name = names.first { !taken.contains($0) } ?? longer
                taken.insert(data.name)
                return data
            }
    }

    private static func database(_ item: LabSurvey.Item, in survey: LabSurvey) -> FoundData? {
        guard let kind = item.about["engine"].flatMap(MachineStore.Kind.init), item.about["standbyOf"] == nil
        else { return nil }
        guard let name = item.about["database"] else {
            return item.about["path"].map { FoundData(kind, $0.fileName, on: item.place, ["path": $0]) }
        }
        let hasTables = survey.items(.table).contains {
            $0.place == item.place && $0.within == "database \(item.name)"
        }
        guard name != "postgres" || hasTables else { return nil }
        let container = item.about["where"]?.firstMatch(of: /in container (\S+)/).map { String($0.1) }
        let port = item.about["port"] == "5432" ? nil : item.about["port"]
        return FoundData(
            kind, name, on: item.place, ["container": container, "port": port, "database": name])
    }

    var label: String { "\(store.settings["path"] ?? name) on \(store.machine)" }

    var yaml: String { "{use: \(store.kind.rawValue), \(keys)}" }
    var deletion: String { "{use: data.delete, kind: \(store.kind.rawValue), \(keys)}" }

    private var keys: String {
        "on: \(store.machine)"
            + store.kind.keys.compactMap { key in
                store.settings[key].map { ", \(key): \(ProjectDraft.quoted($0))" }
            }.joined()
    }

    /// Whether a script or a section copies this data, one way or the other.
    func isCopied(by text: String) -> Bool {
        switch store.kind {
        case .postgres:
            return text.has(anyOf: ["pg_dumpall", "pg_basebackup", "pgbackrest", "wal-g"])
                || text.has(anyOf: ["pg_dump", "pg_restore", "psql"])
                    && text.has(store.settings["database", default: ""])
        case .mariadb:
            return text.has(anyOf: ["mariabackup", "--all-databases"])
                || text.has(anyOf: ["mysql", "mariadb"]) && text.has(store.settings["database", default: ""])
        case .redis: return text.has(anyOf: [".rdb", "--rdb", "/var/lib/redis"])
        case .sqlite, .folder:
            let folders = String(store.settings["path", default: ""].dropFirst()).upwards.dropLast()
            let paths = text.split { $0.isWhitespace || "\"'=:;".contains($0) }.map {
                $0.split(separator: "/").joined(separator: "/")
            }
            return paths.contains(where: folders.contains)
        }
    }
}
