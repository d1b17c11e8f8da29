package import DrillLab
import DrillManifest
import Foundation
import Machines

extension SandboxRoll {
    /// The value of `LeaseRecord.purpose` that marks a sandbox as started by `drillctl watch`.
    package static let watched = "drillctl watch"

    /// The folder of the project in which this process was started; nil if it was started outside a project.
    package static let currentProject: String? = (try? Checkout()).map { checkout in
        URL(filePath: checkout.path).resolvingSymlinksInPath().path
    }

    /// The sandboxes of this project that keep running until the user stops them.
    ///
    /// They belong to `drillctl up` or `drillctl watch`, or were kept after a failed build.
    package var labs: [Entry] { entries.filter { $0.isLab && $0.isOwned && $0.isOfThisProject } }

    package func keptLab(of profile: Profile) -> Entry? {
        labs.first { $0.keptLab == FailedBuildMark(of: profile) }
    }

    /// Finds a sandbox as `open(_:)` does, for a person who is about to run commands in it.
    ///
    /// If its lab is still being built, the visit is recorded. That lab is then not saved as a checkpoint, because the
    /// person may change it.
    package func enter(_ id: String?) throws -> (entry: Entry, way: WayIn) {
        let (entry, way) = try open(id)
        guard entry.isBeingBuilt else { return (entry, way) }
        let isVisitAllowed = BuildVisit(in: entry.folder).begin()
        guard isVisitAllowed else {
            throw DrillError(
                "\(entry.id) is built, and is being shut down", next: "wait, then run `drillctl up`")
        }
        Reporter.shared.tell(
            "\(entry.id) is being built; you can now change it, so the checkpoint will need a separate build")
        return (entry, way)
    }
}

extension SandboxRoll.Entry {
    /// Whether the sandbox was started in the current project; also true if its record names no project.
    package var isOfThisProject: Bool {
        record?.project == nil || record?.project == SandboxRoll.currentProject
    }

    package var isWatched: Bool { record?.purpose == SandboxRoll.watched }

    /// Whether `drillctl down` may stop this sandbox.
    package var isLab: Bool { isSupervised || isWatched || keptLab != nil }
}
