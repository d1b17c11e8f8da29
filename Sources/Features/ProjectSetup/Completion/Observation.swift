import JobWatching
import LabComponents
import Surveys

/// What a section has done in a scratch lab.
struct Observation {
    let restoration: Restoration
    /// The stores that went back to the state of a backup.
    var rolledBack: [FoundData] = []
    /// The numbers of the jobs that it needs, each with the sentence that says why.
    var backups: [Int: String] = [:]
    /// Whether it has worked only once the databases were dropped.
    var neededDrop = false
    /// Why it has not reached its end; nil if it has.
    var failure: String?
    /// The probes that fail after it; nil if the lab is healthy.
    var harm: String?
    var duration = Duration.zero
    var setUp: SetUpChange?

    /// The units and containers that it has started again, without those that every server has.
    var started: [LabSurvey.Item] {
        restoration.restarted.filter {
            $0.kind == .container || !FoundService(unit: $0.name, on: $0.place).isStock
        }
    }

    /// What it has put back.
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
