/// Checks that replicas, subscriptions, the WAL archive and certificates still work as before.
///
/// Roles may move, so servers are compared as the group that they form.
package struct Protection {
    /// One protection that no longer works.
    package struct Lapse: Sendable, Equatable {
        /// How `mayDiffer` names it after the word `only`.
        let aspect: String
        let words: String
        /// Whether waiting may help.
        var mayPass = false
    }

    let before: LabSurvey
    let after: LabSurvey
    /// The machines that a case declares may stay off.
    var retired: Set<String> = []

    var findings: [SurveyComparison.ItemFinding] {
        let groups = Dictionary(grouping: before.items(.server), by: \.replicationGroup)
        let ofServers = groups.compactMap { name, old in name.map { (name: $0, old: old) } }.sorted {
            $0.name < $1.name
        }.flatMap { lapses(of: $0.old, named: $0.name) }
        return (ofServers + certificates).map { .init(item: $0, changes: [.unprotected($1)]) }
    }

    private func lapses(of old: [LabSurvey.Item], named group: String) -> [(LabSurvey.Item, Lapse)] {
        // A server that is set up again and loads a dump begins a new group.
        let servers = after.items(.server)
        let same = servers.filter { old.map(\.id).contains($0.id) }
        let groups = Set(same.compactMap(\.replicationGroup) + [group])
        let new = servers.filter { $0.replicationGroup.map(groups.contains) == true }
        if let stuck = same.first(where: { $0.doubt != nil && $0.about["awaits WAL"] != nil }) {
            let words = "does not follow its primary, and cannot finish its start"
            return [(stuck, Lapse(aspect: "replication", words: words, mayPass: true))]
        }
        // A server that is gone or cannot be read has a finding of its own.
        guard let first = new.first, same.allSatisfy({ $0.doubt == nil }) else { return [] }
        let primaries = new.filter { !$0.isReplica }
        let had = old.count(where: \.follows) - old.count { retired.contains($0.place) }
        let has = new.count(where: \.follows)
        var found: [(LabSurvey.Item, Lapse)] = []
        if primaries.isEmpty, !old.allSatisfy(\.isReplica) {
            found.append(
                (
                    first,
                    Lapse(
                        aspect: "replication", words: "is a replica, and there is no primary any more",
                        mayPass: true)
                ))
        } else if has < had {
            let idle = new.first { $0.isReplica && !$0.follows }
            let words = idle == nil ? "has lost a replica" : "does not follow its primary"
            found.append(
                (
                    idle ?? primaries.first ?? first,
                    Lapse(
                        aspect: "replication",
                        words: "\(words) (replicas that follow: \(had) before, \(has) now)", mayPass: true)
                ))
        }
        found += lapsesOfArchives(from: old, to: primaries)
        found += lapsesOfSubscriptions(from: old, to: primaries)
        return found
    }

    private func lapsesOfArchives(from old: [LabSurvey.Item], to primaries: [LabSurvey.Item])
        -> [(LabSurvey.Item, Lapse)]
    {
        let hasArchived = old.contains { $0.about["archives"] != nil }
        // Such a server was set up to archive, and its statistics showed neither a success nor a failure.
        let mayHaveArchived = old.contains { $0.about["may archive"] != nil }
        guard hasArchived || mayHaveArchived else { return [] }
        return primaries.compactMap { primary in
            let failure = primary.about["archiving fails"]
            guard let why = failure ?? primary.about["archiving is off"] else { return nil }
            let words =
                hasArchived
                ? "no longer archives its WAL, since \(why)"
                : "does not archive its WAL, since \(why) (archiving was on before, with no attempt on record)"
            return (primary, Lapse(aspect: "archiving", words: words, mayPass: failure != nil))
        }
    }

    /// Tables are counted, since a subscription that is made again may have another name.
    private func lapsesOfSubscriptions(from old: [LabSurvey.Item], to primaries: [LabSurvey.Item])
        -> [(LabSurvey.Item, Lapse)]
    {
        guard let primary = primaries.first else { return [] }
        let tablesBefore = old.flatMap(\.subscribedTables).sorted { $0.key < $1.key }
        return tablesBefore.compactMap { database, had in
            let has = primaries.compactMap { $0.subscribedTables[database] }.max() ?? 0
            guard has < had else { return nil }
            let reason = primary.about["stopped subscriptions in \(database)"]
            let since = reason.map { ", since \($0)" } ?? ""
            let words =
                "does not follow its publisher in database \(database)\(since) "
                + "(tables that follow: \(had) before, \(has) now)"
            return (primary, Lapse(aspect: "replication", words: words, mayPass: true))
        }
    }

    private var certificates: [(LabSurvey.Item, Lapse)] {
        let ports = LabSurvey(items: after.items(.port)).itemsByID
        return before.items(.port).compactMap { old in
            guard let new = ports[old.id] else { return nil }
            let program = old.about["program"].map { "of \($0) " } ?? ""
            for (name, was) in (old.certificates ?? [:]).sorted(by: { $0.key < $1.key }) where was.isCurrent {
                let site = name.isEmpty ? "" : " to clients of \(name)"
                guard let now = new.certificates?[name] else {
                    return (
                        old,
                        Lapse(
                            aspect: "certificate", words: "\(program)no longer serves a certificate\(site)",
                            mayPass: true)
                    )
                }
                if let flaw = now.flaw(after: was) {
                    return (
                        old,
                        Lapse(
                            aspect: "certificate", words: "\(program)serves a certificate\(site) that \(flaw)"
                        )
                    )
                }
            }
            return nil
        }
    }
}
