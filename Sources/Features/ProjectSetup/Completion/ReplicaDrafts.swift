import JobWatching
import Runbooks
import StrictYAML
import Surveys

/// The drills for sections that promote a replica, or clone one again.
extension DraftedDrill {
    init(switchingOff primary: LabSurvey.Item, stores: [FoundData], following section: Section) {
        let machine = primary.about["node"] ?? primary.place
        let lagging = stores.filter { $0.isServed(by: primary) }.map(\.name)
        let keys =
            Self.key(
                "inject", ["{use: machine.power-cut, target: \(machine)}"],
                because: "The section promotes a replica of \(primary.name) on \(machine).")
            + ["confirm: {use: machine.unreachable, target: \(machine)}"]
            + Self.key(
                "allowedLoss", lagging.isEmpty ? [] : [YAMLText.list(lagging)],
                because: "A replica may lack the last writes. Put how far yours may lag into RECOVERY_MAP.md."
            )
        self.init(
            name: ProjectDraft.drill(titled: section.title), section: section.title,
            caseName: "primary switched off", keys: keys, lossBudget: "5 s")
        // Skip the first step: it may contact the old primary only to make sure that it is down.
        let visit = section.steps.dropFirst().first { $0.hosts.contains(machine) }
        guard let block = visit?.blocks.first, !section.steps.contains(where: { $0.role == .human }) else {
            return
        }
        stepRules = [
            "# A person switches the old primary on again.",
            Self.manualStep("bring-back", before: block, in: section),
        ]
    }

    init(
        emptyingReplicaAt paths: [Restoration.Path], stopping services: [FoundService],
        following title: String
    ) {
        let keys =
            Self.key(
                "inject", paths.deletions(stopping: services).map(\.yaml),
                because: "The section clones this replica again.")
            + Self.key("confirm", paths.absences.map(\.yaml), because: "No file with data is left.")
        self.init(
            name: ProjectDraft.drill(titled: title), section: title, caseName: "replica deleted", keys: keys)
    }
}
