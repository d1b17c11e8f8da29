import DrillManifest
import Foundation
import Machines

extension SandboxRoll {
    /// The purpose that the lease of a `drillctl watch` sandbox names.
    package static let watched = "drillctl watch"

    /// The folder of the project in which this process was started; nil outside any.
    package static let currentProject: String? = (try? Checkout()).map {
        URL(filePath: $0.path).resolvingSymlinksInPath().path
    }

    /// This project's sandboxes that stay up until they are ended: those of `drillctl up` and `drillctl watch`, and kept ones.
    package var labs: [Entry] { entries.filter { $0.isLab && $0.isOwned && $0.isOfThisProject } }

    /// The machines that are kept because a bring-up of this profile has failed.
    package func keptLab(of profile: any Profile) -> Entry? {
        labs.first { $0.keptLab == KeptLab(of: profile) }
    }

    /// As `open(_:)`, for a person who goes in now: a lab that is being built does not become a checkpoint then.
    package func enter(_ id: String?) throws -> (entry: Entry, way: WayIn) {
        let (entry, way) = try open(id)
        guard entry.isBeingBuilt else { return (entry, way) }
        guard BuildVisit(in: entry.folder).begin() else {
            throw DrillError(
                "\(entry.id) is built, and is being shut down", next: "wait, then run `drillctl up`")
        }
        Reporter.shared.tell(
            "\(entry.id) is being built; you can now change it, so the checkpoint will need a separate build")
        return (entry, way)
    }
}

extension SandboxRoll.Entry {
    /// Whether a command that names no sandbox can mean it; a sandbox without a project counts for every project.
    package var isOfThisProject: Bool {
        record?.project == nil || record?.project == SandboxRoll.currentProject
    }

    /// Whether it is the one of `drillctl watch`.
    package var isWatched: Bool { record?.purpose == SandboxRoll.watched }

    /// Whether `drillctl down` may end it.
    package var isLab: Bool { isSupervised || isWatched || keptLab != nil }
}
