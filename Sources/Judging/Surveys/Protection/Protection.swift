/// Checks that replicas, subscriptions, the WAL archive and certificates still work as before.
///
/// A failover swaps the roles of servers. So a primary and its replicas are compared as one group.
package struct Protection {
    /// A protection that worked before and no longer works, such as a replica that has stopped following its primary.
    package struct Lapse: Sendable, Equatable {
        /// The word by which a user can allow this problem in `mayDiffer`, such as `replication` or `certificate`.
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

    private func findings(ofGroup name: String, oldServers: [LabSurvey.Item]) -> [Finding] {
        let oldIDs = Set(oldServers.map(\.id))
        let survivingServers = after.items(.server).filter { oldIDs.contains($0.id) }
        let unreadServers = survivingServers.filter { $0.doubt != nil }
        // A replica that still waits for its first WAL accepts no login, and so cannot be read.
        if let stuckReplica = unreadServers.first(where: { $0.about["awaits WAL"] != nil }) {
            return [
                replicationFinding(stuckReplica, "does not follow its primary, and cannot finish its start")
            ]
        }
        let newServers = presentServers(ofGroup: name, survivingServers: survivingServers)
        // Missing and unreadable servers are reported elsewhere.
        guard !newServers.isEmpty, unreadServers.isEmpty else { return [] }

        let primaries = newServers.filter { !$0.isReplica }
        return replicaFindings(from: oldServers, to: newServers)
            + archiveFindings(from: oldServers, to: primaries)
            + subscriptionFindings(from: oldServers, to: primaries)
    }

    private func presentServers(ofGroup name: String, survivingServers: [LabSurvey.Item]) -> [LabSurvey.Item]
    {
        // The group may have a new name: PostgreSQL gets a new system identifier when it is rebuilt from a dump.
        let groupNames = Set(survivingServers.compactMap(\.replicationGroup) + [name])
        return after.items(.server).filter { server in
            guard let group = server.replicationGroup else { return false }
            return groupNames.contains(group)
        }
    }

    private func replicaFindings(from oldServers: [LabSurvey.Item], to newServers: [LabSurvey.Item])
        -> [Finding]
    {
        guard let firstServer = newServers.first else { return [] }
        let primary = newServers.first { !$0.isReplica }
        let hadPrimary = oldServers.contains { !$0.isReplica }
        if hadPrimary, primary == nil {
            return [replicationFinding(firstServer, "is a replica, and there is no primary any more")]
        }

        let requiredCount = requiredReplicaCount(of: oldServers)
        let followingCount = newServers.count(where: \.follows)
        guard followingCount < requiredCount else { return [] }
        let counts = "(replicas that follow: \(requiredCount) before, \(followingCount) now)"
        if let idleReplica = newServers.first(where: { $0.isReplica && !$0.follows }) {
            return [replicationFinding(idleReplica, "does not follow its primary \(counts)")]
        }
        return [replicationFinding(primary ?? firstServer, "has lost a replica \(counts)")]
    }

    private func requiredReplicaCount(of oldServers: [LabSurvey.Item]) -> Int {
        let retiredCount = oldServers.count { retired.contains($0.place) }
        return oldServers.count(where: \.follows) - retiredCount
    }

    private func archiveFindings(from oldServers: [LabSurvey.Item], to primaries: [LabSurvey.Item])
        -> [Finding]
    {
        let hasArchived = oldServers.contains { $0.about["archives"] != nil }
        // "may archive" means that archiving was on, but the statistics showed neither a success nor a failure.
        let mayHaveArchived = oldServers.contains { $0.about["may archive"] != nil }
        guard hasArchived || mayHaveArchived else { return [] }
        return primaries.compactMap { primary in
            let failure = primary.about["archiving fails"]
            guard let why = failure ?? primary.about["archiving is off"] else {
                return lostSegment(of: primary, after: oldServers)
            }
            let words =
                hasArchived
                ? "no longer archives its WAL, since \(why)"
                : "does not archive its WAL, since \(why) (archiving was on before, with no attempt on record)"
            // A failure may go away by itself, but archiving that is turned off does not come back.
            return finding(primary, Lapse(aspect: "archiving", words: words, mayPass: failure != nil))
        }
    }

    /// A command may report success and keep nothing.
    ///
    /// One whose segments were not found before either is not judged.
    private func lostSegment(of primary: LabSurvey.Item, after oldServers: [LabSurvey.Item]) -> Finding? {
        let wasFound = oldServers.compactMap(\.isSegmentFound)
        guard primary.isSegmentFound == false, !wasFound.contains(false) else { return nil }
        let words = "reports a segment of its WAL as archived, which no machine and no bucket has"
        var lost = finding(primary, Lapse(aspect: "archiving", words: words))
        if wasFound.isEmpty { lost.doubt = .undecided("and it is not known where it kept the earlier ones") }
        return lost
    }

    /// The subscriptions are not compared by name, because one that is created again may have another name.
    private func subscriptionFindings(from oldServers: [LabSurvey.Item], to primaries: [LabSurvey.Item])
        -> [Finding]
    {
        guard let primary = primaries.first else { return [] }
        let oldCountsByDatabase = oldServers.flatMap(\.subscribedTables).sorted { $0.key < $1.key }
        return oldCountsByDatabase.compactMap { database, oldCount in
            let newCount = primaries.compactMap { $0.subscribedTables[database] }.max() ?? 0
            guard newCount < oldCount else { return nil }
            let reason = primary.about["stopped subscriptions in \(database)"]
            let since = reason.map { ", since \($0)" } ?? ""
            let words =
                "does not follow its publisher in database \(database)\(since) "
                + "(tables that follow: \(oldCount) before, \(newCount) now)"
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

    private func certificateLapse(from oldPort: LabSurvey.Item, to newPort: LabSurvey.Item) -> Lapse? {
        let program = oldPort.about["program"].map { "of \($0) " } ?? ""
        let oldCertificates = (oldPort.certificates ?? [:]).sorted { $0.key < $1.key }
        for (hostName, old) in oldCertificates where old.isCurrent {
            let site = hostName.isEmpty ? "" : " to clients of \(hostName)"
            guard let new = newPort.certificates?[hostName] else {
                let words = "\(program)no longer serves a certificate\(site)"
                // The server may still be starting.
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
