import Basics

extension LabSurvey.Item {
    /// Whether it is a server that takes its data from a primary, or a database of one.
    package var isReplica: Bool { about["standbyOf"] != nil }

    /// Whether it receives and applies what its primary writes.
    var follows: Bool { about["follows"] != nil }

    /// For each database of a PostgreSQL server, how many tables follow a publisher by a logical subscription.
    var subscribedTables: [String: Int] {
        let prefix = "subscribed tables in "
        var counts: [String: Int] = [:]
        for (key, count) in about where key.hasPrefix(prefix) {
            counts[String(key.dropFirst(prefix.count))] = Int(count)
        }
        return counts
    }

    /// What it has in common with its primary and its replicas: PostgreSQL's system identifier, or else the program.
    var replicationGroup: String? { about["standbyOf"] ?? about["primaryOf"] }
}

extension LabSurvey {
    /// The replicas of a server; none if it is not known which of several primaries they follow.
    package func replicas(of primary: Item) -> [Item] {
        let group = items(.server).filter {
            $0.replicationGroup != nil && $0.replicationGroup == primary.replicationGroup
        }
        return group.count { !$0.isReplica } == 1 ? group.filter(\.isReplica) : []
    }

    /// For each database or server that has replicas, the ids of all its copies.
    package var copies: [String: Set<String>] {
        let groups = Dictionary(grouping: items.filter { $0.replicationGroup != nil }) {
            [$0.replicationGroup, $0.about["database"]]
        }
        return groups.values.filter { $0.contains(where: \.isReplica) }.reduce(into: [:]) { all, group in
            for one in group { all[one.id] = Set(group.map(\.id)) }
        }
    }

    /// The machine to which a service has moved with all files of a folder, by the time of a later survey.
    package func newHome(of folder: String, on machine: String, in later: LabSurvey) -> String? {
        func contents(_ files: [LabFile]) -> Set<[String?]> {
            Set(files.map { [$0.path.fileName, $0.item.facts["content"]] })
        }
        let earlier = itemsByID
        let now = LabFile.all(in: later).filter(\.hasContent)
        let isInFolder = { (file: LabFile) in
            file.hasContent && file.machine == machine && file.path.isAt(folder)
        }
        let old = LabFile.all(in: self).filter(isInFolder)
        // Only a file's digest shows that it has arrived whole.
        guard !old.isEmpty, old.allSatisfy({ $0.item.facts["content"] != nil }) else { return nil }
        let moves = movedServices(in: later).filter { $0.from.place == machine && $0.from.kind != .port }
        return moves.map(\.to).first { home in
            contents(old).isSubset(
                of: contents(now.filter { $0.machine == home && earlier[$0.item.id] == nil }))
        }
    }

    /// The units, containers and ports that have stopped on their machine, and started on another.
    func movedServices(in later: LabSurvey) -> [(from: Item, to: String)] {
        func running(in survey: LabSurvey) -> [Item] {
            survey.items.filter {
                [.unit, .container, .port].contains($0.kind)
                    && !State.ofStartedService.isDisjoint(with: $0.states)
            }
        }
        let old = running(in: self)
        let new = running(in: later)
        let kept = Set(old.map(\.id)).intersection(new.map(\.id))
        return old.filter { !kept.contains($0.id) }.compactMap { one in
            new.first { !kept.contains($0.id) && $0.kind == one.kind && $0.name == one.name }.map {
                (one, $0.place)
            }
        }
    }
}
