import FaultsAndProbes
import JobWatching
import Surveys

/// What a section has done in a scratch lab.
struct Observation {
    let restoration: Restoration
    /// The stores that went back to the state of a backup.
    var rolledBack: [FoundData] = []
    /// The backup jobs that the section needs: each job's number, with a sentence that says why.
    var backups: [Int: String] = [:]
    /// A file of each of those jobs that the section has read; no fault may destroy it.
    var readBackups: [(machine: String, path: String)] = []
    /// Whether the section has worked after the databases were dropped, and needs or expects that.
    var worksAfterDrop = false
    /// Why the section failed before its end; nil if it did not fail.
    var failure: String?
    /// The probes that fail after it; nil if the lab is healthy.
    var harm: String?
    var duration = Duration.zero
    var setUp: SetUpChange?

    /// The units and containers that the section has restarted, except the units that every server has.
    var started: [LabSurvey.Item] {
        restoration.restarted.filter {
            $0.kind == .container || !FoundService(unit: $0.name, on: $0.place).isStock
        }
    }

    /// Whether the section has restored databases in servers, and no other store.
    var restoresOnlyDatabases: Bool { !rolledBack.isEmpty && rolledBack.allSatisfy(\.isInServer) }

    /// The claims whose files the section has put back.
    ///
    /// An app that starts again after the restore of its database may rewrite its files, as `chown` does. That is no restore.
    var claims: [String] {
        restoration.claims.filter { !restoresOnlyDatabases || rolledBack.flatMap(\.claims).contains($0) }
    }

    /// The paths, claims and databases that the section has restored.
    var targets: Targets {
        var found = Targets()
        for path in restoration.paths { found.paths[path.machine, default: []].insert(path.name) }
        found.claims = Set(claims)
        for store in rolledBack.map(\.store) where store.settings["path"] == nil {
            found.databases[store.machine ?? "", default: []].insert(
                store.settings["database"] ?? store.kind.rawValue)
        }
        return found
    }
}
