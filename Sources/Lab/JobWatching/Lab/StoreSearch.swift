import Basics
import FaultsAndProbes
import Provisioning
import Runbooks
package import Surveys

/// Finds a store for each database and each data folder of a survey, on machines and in pods, and tries it.
package struct StoreSearch {
    /// A running pod; names are `NAMESPACE/NAME`.
    package struct Pod: Decodable {
        package let name: String
        /// A target for `kubectl exec` that stays valid when the pod is replaced, such as `NAMESPACE/deployment/NAME`.
        let workload: String
        let containers: [String]
        let claims: [String]
    }

    package let survey: LabSurvey
    package let machines: [String]
    package let pods: [Pod]

    package init(survey: LabSurvey, machines: [String], pods: [Pod] = []) {
        self.survey = survey
        self.machines = machines
        self.pods = pods
    }

    /// Returns the stores that work, and a sentence for each piece of data that has none.
    package func tryAll(in lab: LabAccess) async throws -> (data: [FoundData], gaps: [String]) {
        var data: [FoundData] = []
        var gaps = survey.unread.map { "\($0) could not be read" }
        gaps += databases.filter { !machines.contains($0.place) && home(of: $0) == nil }.map {
            "\($0.label) has no store"
        }
        for var found in candidates {
            let store = found.store
            let path = found.store.settings["path", default: ""]
            guard !path.hasPrefix("/proc/") else {
                gaps.append(
                    "\(found.name) on \(store.whereabouts) is in a container, and on no volume")
                continue
            }
            if store.kind == .folder, let machine = store.machine,
                try await lab.succeeds(LabCommand(Self.findingServer(in: path), on: machine))
            {
                continue
            }
            do {
                found.store = try await lab.firstThatWorks(of: variants(of: store))
                found.store.replicas = replicas(of: found)
                data.append(found)
            } catch let error as NotYet {
                gaps.append("\(found.label) has no store: \(error)")
            }
        }
        return (data, gaps)
    }

    /// A store for each database and data folder, with unique names; none of them has been tried yet.
    package var candidates: [FoundData] {
        let served =
            databases.compactMap(database) + redisServers.filter { server(of: $0)?.isReplica != true }
        let ofServers = Set(served.filter { $0.store.kind != .sqlite }.flatMap(\.claims))
        return FoundData.namedApart(served + folders.filter { ofServers.isDisjoint(with: $0.claims) })
    }

    private func server(of data: FoundData) -> LabSurvey.Item? {
        survey.items(.server).first {
            data.isServed(by: $0)
                && $0.unusualPort == data.store.settings["port"]
        }
    }

    /// The machines on which the same client would reach a replica of a store's server.
    private func replicas(of data: FoundData) -> [String] {
        guard data.store.machine != nil, data.store.settings["host"] == nil, let primary = server(of: data)
        else { return [] }
        return survey.replicas(of: primary).filter { $0.name == primary.name }.map(\.place)
    }

    private var databases: [LabSurvey.Item] { survey.items(.database).filter { !$0.isPeripheral } }

    /// Where a client reaches a database, a server or a folder.
    private func home(of item: LabSurvey.Item) -> MachineStore.Place? {
        if machines.contains(item.place) { return .machine(item.place) }
        if let claim = item.enclosingClaim {
            return pods.contains { $0.claims.contains(claim) } ? .claim(claim) : nil
        }
        guard case .pod(let name) = item.home else { return nil }
        // The survey leaves out the part of a pod's name that changes.
        return pods.first { $0.name == name || $0.workload.replacing("/deployment/", with: "/") == name }
            .map { .pod($0.workload) }
    }

    private func found(
        _ kind: MachineStore.Kind, _ name: String, at item: LabSurvey.Item,
        _ settings: [String: String?] = [:]
    ) -> FoundData? {
        guard let place = home(of: item) else { return nil }
        var data = FoundData(kind, name, in: place, settings)
        data.claims = if case .claim(let claim) = place { [claim] } else { pod(at: place)?.claims ?? [] }
        return data
    }

    private func pod(at place: MachineStore.Place) -> Pod? { pods.first { place == .pod($0.workload) } }

    private func database(_ item: LabSurvey.Item) -> FoundData? {
        guard let kind = item.about["engine"].flatMap(MachineStore.Kind.init), !item.isReplica
        else { return nil }
        guard let name = item.about["database"] else {
            return (item.pathInClaim ?? item.about["path"]).flatMap {
                found(kind, $0.fileName, at: item, ["path": $0])
            }
        }
        // The survey has a table for the large objects of every database.
        let hasTables = survey.items(.table).contains {
            $0.place == item.place && $0.within == "database \(item.name)" && $0.name != "of large objects"
        }
        guard name != "postgres" || hasTables else { return nil }
        let container: String? = if case .container(let name) = item.home { name } else { nil }
        let port = item.about["port"] == "5432" ? nil : item.about["port"]
        return found(kind, name, at: item, ["container": container, "port": port, "database": name])
    }

    private var redisServers: [FoundData] {
        let ofUnits = survey.items(.port).filter { $0.about["program"] == "redis-server" }.compactMap {
            found(.redis, "redis", at: $0, ["port": $0.name == "6379" ? nil : $0.name])
        }
        let ofContainers = survey.items(.container)
            .filter { $0.about["image"]?.contains(/(^|\/)(redis|valkey)(:|$)/) == true }
            .compactMap { found(.redis, $0.name, at: $0, ["container": $0.name]) }
        let ofPods = survey.items(.server).filter { $0.name.hasPrefix("Redis") }.compactMap { server in
            home(of: server).flatMap(pod).flatMap { found(.redis, $0.workload.fileName, at: server) }
        }
        return ofUnits + ofContainers + ofPods.filter { !$0.claims.isEmpty }
    }

    private var folders: [FoundData] {
        (survey.items(.volume) + survey.items(.folder))
            .filter { $0.within.isEmpty && !$0.isPeripheral && !hasOnlyDatabases($0) }
            .compactMap { item in
                let path = machines.contains(item.place) ? item.about["path"] : nil
                return found(.folder, item.name.fileName, at: item, ["path": path])
            }
    }

    /// Whether a folder holds only database files; it then gets no folder store, since a dump would not restore its records.
    private func hasOnlyDatabases(_ folder: LabSurvey.Item) -> Bool {
        let root = folder.about["path", default: ""]
        let name = "\(folder.kind.rawValue) \(folder.name)"
        return databases.contains { $0.place == folder.place && $0.about["path"]?.isAt(root) == true }
            && folder.about["summed"] == nil
            && !survey.items(.file).contains {
                $0.place == folder.place && $0.within == name && !$0.isPeripheral
            }
    }

    private static func findingServer(in folder: String) -> String {
        let names = "-name PG_VERSION -o -name ibdata1 -o -name dump.rdb -o -name appendonlydir"
        return "find \(folder.asShellWord) -maxdepth 3 \(names) | grep ."
    }

    /// The settings to try: the server may be in any container of its pod, and Redis may not listen on localhost.
    private func variants(of store: MachineStore) -> [MachineStore] {
        var more = (pod(at: store.place)?.containers ?? []).map { ["container": $0] }
        if store.kind == .redis, let machine = store.machine { more.append(["host": machine]) }
        return [store]
            + more.map { MachineStore(store.kind, in: store.place, store.settings.merging($0) { $1 }) }
    }
}
