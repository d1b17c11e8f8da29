import Basics

/// The faults of a cluster before and after a change, or a save in `watch`.
package struct ClusterFaults: Codable, Sendable {
    /// The faults for which a save has failed.
    private struct Report: Codable, Sendable {
        let version: String
        let faults: [ClusterFault]
        var isSavedAgain = false
    }

    package static let advice = "if you mean this, save a file again without changing it"

    /// Those of the last healthy lab, and those that the user has accepted since.
    private(set) var before: [ClusterFault]
    private(set) var after: [ClusterFault] = []
    /// Until then, no job counts: the first deployment may lack a Secret that only production's jobs need.
    private var wasHealthy = false
    private var report: Report?

    package init(before: [ClusterFault]) { self.before = before }

    /// Those that the change is to blame for.
    package var new: [ClusterFault] { counted.filter { !before.contains(where: $0.isSame) } }

    /// Those that the lab has had already.
    package var old: [ClusterFault] { counted.filter { before.contains(where: $0.isSame) } }

    private var counted: [ClusterFault] { after.filter { wasHealthy || !$0.isStuckJob } }

    package mutating func beginSave() { report?.isSavedAgain = true }

    /// Takes a new reading; a save that has changed nothing accepts what was reported for these files.
    ///
    /// - Parameter version: A digest of all that the user has given the lab.
    package mutating func update(with found: [ClusterFault], ofVersion version: String) {
        after = found.distinct
        guard let report, report.isSavedAgain, report.version == version else { return }
        before += report.faults
        self.report = nil
    }

    package mutating func markReported(forVersion version: String) {
        report = Report(version: version, faults: new)
    }

    /// Makes this lab the one that the next save is compared with.
    package mutating func markHealthy() {
        before = after
        wasHealthy = true
        report = nil
    }
}
