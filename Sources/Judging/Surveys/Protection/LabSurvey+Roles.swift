import Basics

extension LabSurvey.Item {
    /// Whether this item is a server that takes its data from a primary, or is a database of such a server.
    package var isReplica: Bool { about["standbyOf"] != nil }

    /// Whether this replica receives and applies the writes of its primary.
    var follows: Bool { about["follows"] != nil }

    /// For each database of a PostgreSQL server, the number of tables that a logical subscription fills.
    var subscribedTables: [String: Int] {
        let prefix = "subscribed tables in "
        var counts: [String: Int] = [:]
        for (key, count) in about where key.hasPrefix(prefix) {
            counts[String(key.dropFirst(prefix.count))] = Int(count)
        }
        return counts
    }

    /// A name that a primary shares with its replicas.
    ///
    /// It is the system identifier for PostgreSQL, and the name of the program for other servers.
    var replicationGroup: String? { about["standbyOf"] ?? about["primaryOf"] }
}

extension LabSurvey {
    /// A unit, a container or a port that has stopped on one machine and started on another.
    struct MovedService {
        /// The item on the old machine.
        let service: Item
        let newMachine: String
    }

    /// Returns the replicas of a server.
    ///
    /// The result is empty if the group has several primaries, because it is then unknown which one a replica follows.
    package func replicas(of primary: Item) -> [Item] {
        guard let name = primary.replicationGroup else { return [] }
        let group = items(.server).filter { $0.replicationGroup == name }
        let primaryCount = group.count { !$0.isReplica }
        return primaryCount == 1 ? group.filter(\.isReplica) : []
    }

    /// Maps the id of a replicated server or database to the ids of all its copies.
    ///
    /// For a primary `a` with the replica `b`, it is `[a: [a, b], b: [a, b]]`.
    package var copies: [String: Set<String>] {
        let replicated = items.filter { $0.replicationGroup != nil }
        let groups = Dictionary(grouping: replicated) { item in
            [item.replicationGroup, item.about["database"]]
        }
        var copiesByID: [String: Set<String>] = [:]
        for group in groups.values where group.contains(where: \.isReplica) {
            let ids = Set(group.map(\.id))
            for id in ids { copiesByID[id] = ids }
        }
        return copiesByID
    }

    /// Returns a finding for each replica that has become a second primary.
    ///
    /// This happens if the old primary comes back after a failover. Both servers then accept writes.
    func secondPrimaries(in later: LabSurvey) -> [SurveyComparison.ItemFinding] {
        items(.server).compactMap { replica in
            guard let group = replica.about["standbyOf"] else { return nil }
            let newPrimaries = later.primaries(ofGroup: group)
            let isPromoted = newPrimaries.contains { $0.id == replica.id }
            // A group may have had several primaries from the start. Only an additional one is a problem.
            let allowedCount = max(1, primaries(ofGroup: group).count)
            guard isPromoted, newPrimaries.count > allowedCount else { return nil }
            let otherPlaces = newPrimaries.filter { $0.id != replica.id }.map(\.place)
            return .init(item: replica, changes: [.secondPrimary(beside: otherPlaces)])
        }
    }

    private func primaries(ofGroup group: String) -> [Item] {
        items(.server).filter { $0.about["primaryOf"] == group }
    }

    /// Returns the machine that a folder has moved to; nil if it has not moved.
    ///
    /// A folder has moved if a service has left `machine` for another machine, and all files of the folder have
    /// appeared there too.
    package func newHome(of folder: String, on machine: String, in later: LabSurvey) -> String? {
        guard let oldContents = namedContents(of: folder, on: machine) else { return nil }
        let earlier = itemsByID
        let newFiles = LabFile.all(in: later).filter { $0.hasContent && earlier[$0.item.id] == nil }
        let departures = movedServices(in: later).filter { move in
            move.service.place == machine && move.service.kind != .port
        }
        return departures.map(\.newMachine).first { newMachine in
            let arrivedFiles = newFiles.filter { $0.machine == newMachine }
            return oldContents.isSubset(of: Set(arrivedFiles.map(NamedContent.init)))
        }
    }

    /// Returns nil if the folder has no file with content, or if a digest is missing.
    private func namedContents(of folder: String, on machine: String) -> Set<NamedContent>? {
        let files = LabFile.all(in: self).filter { file in
            file.hasContent && file.machine == machine && file.path.isAt(folder)
        }
        let haveDigests = files.allSatisfy { $0.item.facts["content"] != nil }
        guard !files.isEmpty, haveDigests else { return nil }
        return Set(files.map(NamedContent.init))
    }

    func movedServices(in later: LabSurvey) -> [MovedService] {
        let oldServices = startedServices
        let newServices = later.startedServices
        let keptIDs = Set(oldServices.map(\.id)).intersection(newServices.map(\.id))
        let stopped = oldServices.filter { !keptIDs.contains($0.id) }
        let started = newServices.filter { !keptIDs.contains($0.id) }
        return stopped.compactMap { old in
            let successor = started.first { new in new.kind == old.kind && new.name == old.name }
            guard let successor else { return nil }
            return MovedService(service: old, newMachine: successor.place)
        }
    }

    private var startedServices: [Item] {
        items.filter { item in
            [.unit, .container, .port].contains(item.kind)
                && !State.ofStartedService.isDisjoint(with: item.states)
        }
    }
}

/// The name and the digest of a file, by which the file is recognized in another folder.
private struct NamedContent: Hashable {
    let fileName: String
    let digest: String?

    init(_ file: LabFile) {
        fileName = file.path.fileName
        digest = file.item.facts["content"]
    }
}
