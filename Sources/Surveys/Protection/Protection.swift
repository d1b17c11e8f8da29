/// Checks that replicas, subscriptions, the WAL archive and certificates still work as before.
///
/// A failover swaps the roles of servers. So a primary and its replicas are compared as one group.
package struct Protection {
    /// A protection that worked before and no longer works, such as a replica that has stopped following its primary.
    package struct Lapse: Sendable, Equatable {
        /// The name of this protection in `mayDiffer`, such as `replication` in `db: only replication of …`.
        let aspect: String
        let words: String
        /// Whether the problem may go away by itself, so that the check should wait and try again.
        var mayPass = false
    }

    typealias Finding = SurveyComparison.ItemFinding

    let before: LabSurvey
    let after: LabSurvey
    /// The machines that may stay off, because the case names them in `mayDiffer`.
    var retired: Set<String> = []

    var findings: [Finding] {
        let groups = Dictionary(grouping: before.items(.server), by: \.replicationGroup)
        var groupFindings: [Finding] = []
        for name in groups.keys.compactMap(\.self).sorted() {
            groupFindings += findings(ofGroup: name, oldServers: groups[name, default: []])
        }
        return groupFindings + certificateFindings
    }

    /// Checks one primary and its replicas.
    private func findings(ofGroup name: String, oldServers: [LabSurvey.Item]) -> [Finding] {
        let oldIDs = Set(oldServers.map(\.id))
        let servers = after.items(.server)
        let survivingServers = servers.filter { oldIDs.contains($0.id) }
        // A replica that waits for its first WAL accepts no login, so it cannot be read. It is reported here.
        let stuckReplica = survivingServers.first { server in
            server.doubt != nil && server.about["awaits WAL"] != nil
        }
        if let stuckReplica {
            return [
                replicationFinding(stuckReplica, "does not follow its primary, and cannot finish its start")
            ]
        }

        // A PostgreSQL server that is set up again from a dump gets a new system identifier, which is the name of its
        // group. So the groups that the old servers have now are checked together with the old group.
        let groupNames = Set(survivingServers.compactMap(\.replicationGroup) + [name])
        let newServers = servers.filter { server in
            guard let group = server.replicationGroup else { return false }
            return groupNames.contains(group)
        }
        // A server that is gone or cannot be read is already reported by another finding.
        guard !newServers.isEmpty, survivingServers.allSatisfy({ $0.doubt == nil }) else { return [] }

        let primaries = newServers.filter { !$0.isReplica }
        return replicaFindings(from: oldServers, to: newServers)
            + archiveFindings(from: oldServers, to: primaries)
            + subscriptionFindings(from: oldServers, to: primaries)
    }

    /// Checks that a group still has a primary, and as many working replicas as before.
    private func replicaFindings(from oldServers: [LabSurvey.Item], to newServers: [LabSurvey.Item])
        -> [Finding]
    {
        guard let firstServer = newServers.first else { return [] }
        let primary = newServers.first { !$0.isReplica }
        let hadPrimary = oldServers.contains { !$0.isReplica }
        if hadPrimary, primary == nil {
            return [replicationFinding(firstServer, "is a replica, and there is no primary any more")]
        }

        // Each machine that may stay off lowers the number of replicas that must follow.
        let retiredCount = oldServers.count { retired.contains($0.place) }
        let had = oldServers.count(where: \.follows) - retiredCount
        let has = newServers.count(where: \.follows)
        guard has < had else { return [] }
        let idleReplica = newServers.first { server in server.isReplica && !server.follows }
        let problem = idleReplica == nil ? "has lost a replica" : "does not follow its primary"
        let words = "\(problem) (replicas that follow: \(had) before, \(has) now)"
        return [replicationFinding(idleReplica ?? primary ?? firstServer, words)]
    }

    /// Checks that each primary archives its WAL, if a server of the group did so before.
    private func archiveFindings(from oldServers: [LabSurvey.Item], to primaries: [LabSurvey.Item])
        -> [Finding]
    {
        let hasArchived = oldServers.contains { $0.about["archives"] != nil }
        // "may archive" means that archiving was on, but the statistics showed neither a success nor a failure.
        let mayHaveArchived = oldServers.contains { $0.about["may archive"] != nil }
        guard hasArchived || mayHaveArchived else { return [] }
        return primaries.compactMap { primary in
            let failure = primary.about["archiving fails"]
            guard let why = failure ?? primary.about["archiving is off"] else { return nil }
            let words =
                hasArchived
                ? "no longer archives its WAL, since \(why)"
                : "does not archive its WAL, since \(why) (archiving was on before, with no attempt on record)"
            return finding(primary, Lapse(aspect: "archiving", words: words, mayPass: failure != nil))
        }
    }

    /// Checks that PostgreSQL's logical replication fills as many tables in each database as before.
    ///
    /// The subscriptions are not compared by name, because one that is created again may have another name.
    private func subscriptionFindings(from oldServers: [LabSurvey.Item], to primaries: [LabSurvey.Item])
        -> [Finding]
    {
        guard let primary = primaries.first else { return [] }
        let tablesBefore = oldServers.flatMap(\.subscribedTables).sorted { $0.key < $1.key }
        return tablesBefore.compactMap { database, had in
            let has = primaries.compactMap { $0.subscribedTables[database] }.max() ?? 0
            guard has < had else { return nil }
            let reason = primary.about["stopped subscriptions in \(database)"]
            let since = reason.map { ", since \($0)" } ?? ""
            let words =
                "does not follow its publisher in database \(database)\(since) "
                + "(tables that follow: \(had) before, \(has) now)"
            return replicationFinding(primary, words)
        }
    }

    private var certificateFindings: [Finding] {
        let newPorts = LabSurvey(items: after.items(.port)).itemsByID
        return before.items(.port).compactMap { old in
            guard let new = newPorts[old.id], let lapse = certificateLapse(from: old, to: new) else {
                return nil
            }
            return finding(old, lapse)
        }
    }

    /// Checks that a port still serves an acceptable certificate for each host name that had a valid one before.
    ///
    /// Returns the first problem, or nil if there is none.
    private func certificateLapse(from oldPort: LabSurvey.Item, to newPort: LabSurvey.Item) -> Lapse? {
        let program = oldPort.about["program"].map { "of \($0) " } ?? ""
        let oldCertificates = (oldPort.certificates ?? [:]).sorted { $0.key < $1.key }
        for (hostName, old) in oldCertificates where old.isCurrent {
            let site = hostName.isEmpty ? "" : " to clients of \(hostName)"
            guard let new = newPort.certificates?[hostName] else {
                let words = "\(program)no longer serves a certificate\(site)"
                return Lapse(aspect: "certificate", words: words, mayPass: true)
            }
            if let flaw = new.flaw(after: old) {
                return Lapse(
                    aspect: "certificate", words: "\(program)serves a certificate\(site) that \(flaw)")
            }
        }
        return nil
    }

    private func replicationFinding(_ server: LabSurvey.Item, _ words: String) -> Finding {
        finding(server, Lapse(aspect: "replication", words: words, mayPass: true))
    }

    private func finding(_ item: LabSurvey.Item, _ lapse: Lapse) -> Finding {
        Finding(item: item, changes: [.unprotected(lapse)])
    }
}
