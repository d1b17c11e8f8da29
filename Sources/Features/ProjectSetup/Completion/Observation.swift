import JobWatching
import LabComponents
import Surveys

/// What a section has done in a scratch lab.
struct Observation {
    let restoration: Restoration
    /// The stores that went back to the state of a backup.
    var rolledBack: [FoundData] = []
    /// The backup jobs that the section needs: each job's number, with a sentence that says why.
    var backups: [Int: String] = [:]
    /// Whether the section worked only after the databases were dropped.
    var neededDrop = false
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

    /// The paths, claims and databases that the section has restored.
    var targets: Targets {
        var found = Targets()
        for path in restoration.paths { found.paths[path.machine, default: []].insert(path.name) }
        found.claims = Set(restoration.claims)
        for store in rolledBack.map(\.store) where store.settings["path"] == nil {
            found.databases[store.machine ?? "", default: []].insert(
                store.settings["database"] ?? store.kind.rawValue)
        }
        return found
    }
}
