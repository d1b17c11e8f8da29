import Boundary
import FaultsAndProbes
import JobWatching
import Runbooks
import Surveys

/// Drafts a drill that destroys a whole machine, for a section that runs the plays and then restores the machine's data.
struct RebuildDraft {
    let machine: String
    private let section: Section, seen: Observation, jobs: DataCoverage

    /// Nil unless the section runs plays, and puts data back on a machine or logs in to one.
    init?(of section: Section, _ seen: Observation, jobs: DataCoverage) {
        let own = jobs.data.parts.filter(seen.targets.touches).compactMap(\.files.first?.machine)
        let visited = section.steps.compactMap(\.host).filter(jobs.data.files.map(\.machine).contains)
        let counts = Dictionary(grouping: own.isEmpty ? visited : own) { $0 }
        guard section.runsPlays,
            let most = counts.max(by: { ($0.value.count, $0.key) < ($1.value.count, $1.key) })
        else { return nil }
        machine = most.key
        self.section = section
        self.seen = seen
        self.jobs = jobs
    }

    private var parts: [LabData.Part] {
        jobs.data.parts.filter { $0.files.contains { $0.machine == machine } }
    }

    /// Whether the backup that the section reads would be destroyed with the machine.
    var holdsBackup: Bool { seen.readBackups.contains { $0.machine == machine } }

    var restoresSeveralServices: Bool {
        Set(parts.filter(seen.targets.touches).map { $0.files.flatMap(\.services).min() ?? $0.label }).count
            > 1
    }

    func drill(stores: [FoundData], playsTime: Duration) -> DraftedDrill {
        let needed = jobs.withCarriers(parts.flatMap { jobs.savers(of: $0).jobs } + seen.backups.keys)
        let why = "These jobs save the data of \(machine), in the order of their hours."
        let keys =
            jobs.backupKey(Dictionary(uniqueKeysWithValues: needed.map { ($0, why) }))
            + DraftedDrill.key(
                "inject", ["{use: machine.destroy, target: \(machine)}"],
                because: "The section runs the plays, and restores several services of \(machine).")
            + ["confirm: {use: machine.unreachable, target: \(machine)}"]
        var drill = DraftedDrill(
            name: ProjectDraft.drill(titled: section.title), section: section.title,
            caseName: "machine destroyed", keys: keys,
            classes: "ansible, storage, recovery"
        ).losing(stores.filter { $0.store.machine == machine }.map(\.name))
        drill = drill.allowing(max(playsTime, seen.duration), besides: .zero)
        if !section.steps.contains(where: { $0.role == .human }),
            let first = section.steps.first?.blocks.first
        {
            drill.stepRules = [
                "# A person puts a blank machine in the place of the destroyed one.",
                DraftedDrill.manualStep("replace", before: first, in: section),
            ]
        }
        return drill
    }
}
