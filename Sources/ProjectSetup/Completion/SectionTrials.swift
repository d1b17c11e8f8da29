import DrillComponents
import DrillEngine
import DrillManifest
import Machines
import Runbooks
import StrictYAML
import Surveys

/// Follows sections in scratch labs, and derives from what each does the disaster that it recovers from.
struct SectionTrials {
    enum Outcome {
        case drill(DraftedDrill)
        /// The reason, and the next step.
        case none(String)
    }

    private(set) var notes: [String] = []
    private let profile: ManifestProfile
    private let contents: LabContents
    /// The labels of the stores and servers that no section has restored from a backup so far.
    private var uncovered: [String]

    init(of profile: ManifestProfile, _ contents: LabContents) {
        (self.profile, self.contents, uncovered) = (
            profile, contents, contents.data.map(\.label) + contents.otherServers
        )
    }

    var dataWithoutBackup: [String] {
        uncovered.map {
            "no restore was seen for \($0); next: check that a job backs it up, and that a section restores that backup"
        }
    }

    /// One lab serves for as long as the sections leave it healthy and with all its data.
    mutating func run(
        _ sections: [Section], in fixture: DrillFixture, report: (Section, Outcome) throws -> Void
    ) async throws {
        var left = sections[...]
        while !left.isEmpty {
            try await ScratchLab.with(fixture) { scratch in
                var lab = try await TrialLab(scratch, of: profile, stores: contents.data)
                notes = (notes + lab.backups.failures.map(scratch.redact)).distinct
                while !lab.isSpoiled, let section = left.popFirst() {
                    Reporter.shared.tell(
                        "following section \(sections.count - left.count) of \(sections.count): \(section.title)"
                    )
                    try await report(section, outcome(of: section, in: &lab))
                }
            }
        }
    }

    private mutating func outcome(of section: Section, in lab: inout TrialLab) async throws -> Outcome {
        let (byHand, again) = ("write its drill by hand (docs/profiles.md)", "and run `drillctl init` again")
        let seen: TrialLab.Observation
        do { seen = try await lab.observe(section) } catch let error as NotYet {
            return .none("\(error); next: correct that \(again), or \(byHand)")
        }
        let draft = RestoreDraft(
            restoration: seen.restoration, rolledBack: seen.rolledBack, dropsDatabases: seen.neededDrop,
            contents: contents)
        if !seen.backups.isEmpty, !draft.subjects.isEmpty {
            uncovered.removeAll(
                where: (draft.lost.map(\.label) + seen.restoration.servers.map(\.label)).contains)
            return .drill(
                draft.drill(
                    following: section.title, backups: seen.backups,
                    stores: profile.manifest.stores.map(\.key),
                    onBase: profile.manifest.base != nil))
        }
        let withoutJob = Outcome.none(
            "it restores \(draft.subjects.inWords), but no job writes its backup; next: add a cron job, a timer or a CronJob, \(again)"
        )
        guard seen.restoration.mayBeARestart, seen.rolledBack.isEmpty else { return withoutJob }
        let service = try await lab.firstStarted(of: contents.services.filter { !$0.isStock }, by: section)
        if try await lab.isRestored(seen.restoration.servers, by: section, after: draft.deletions) {
            return withoutJob
        }
        guard let service else {
            return .none("it restores nothing and starts no service; next: \(byHand), or keep its waiver")
        }
        return .drill(DraftedDrill(killing: service, following: section.title))
    }
}
