import DrillLab
import Machines
import Questions
import Surveys

/// What a save may take from a cluster: the data that its containers see, its guards, and what its apps do.
struct ClusterState: Sendable {
    var mounts: LabSurvey
    let ways: WaysIn
    let apps: AppsInUse
}

/// Compares a cluster with the last healthy one, by the judges of `drillctl apply`, and remembers what the user accepts.
struct SaveLosses: Sendable {
    static let advice = "if you mean this, save a file again without changing it"

    private(set) var healthy: ClusterState?
    /// Whether nothing was saved since the cluster was last healthy.
    private(set) var isCurrent = false
    /// The versions of the user's files with which the lab has started, and was last healthy.
    private var goodVersions: [String] = []
    private var reportedVersion: String?
    private var acceptedVersion: String?
    private var deletedClaims: Set<String> = []

    /// A save that leaves the files as they were at the last report accepts that report.
    ///
    /// - Parameter mounts: A new reading of the healthy lab, since the user may have added data by hand.
    mutating func beginSave(with mounts: LabSurvey?) {
        if let mounts { healthy?.mounts = mounts }
        isCurrent = false
        acceptedVersion = reportedVersion
    }

    /// Returns the losses that count; without any, the cluster is the new reference.
    mutating func judge(_ now: ClusterState, version: String) -> (losses: [String], notes: [String]) {
        let isBack = goodVersions.contains(version)
        var (losses, notes) = healthy.map { differences(of: now, from: $0, isBack: isBack) } ?? ([], [])
        if isBack || version == acceptedVersion {
            notes += losses.map { "\(isBack ? "taken back" : "not counted"): \($0)" }
            losses = []
        }
        guard losses.isEmpty else {
            reportedVersion = version
            return (losses, notes + [Self.advice])
        }
        self = SaveLosses(
            healthy: now, isCurrent: true, goodVersions: [goodVersions.first ?? version, version])
        return ([], notes)
    }

    private mutating func differences(of now: ClusterState, from old: ClusterState, isBack: Bool) -> (
        [String], [String]
    ) {
        var losses: [String] = []
        var notes: [String] = []
        for claim in old.mounts.claims(withoutTheirVolumesIn: now.mounts) {
            let exists = now.mounts.items(.claim).contains { $0.name == claim }
            // Taking an edit back brings a claim back, but not its data.
            if exists, isBack || deletedClaims.contains(claim) {
                notes.append("the claim \(claim) is back, but empty; `drillctl restore` gives you a new lab")
                continue
            }
            if !exists { deletedClaims.insert(claim) }
            losses.append("data is gone: the claim \(claim) \(exists ? "has a new volume" : "was deleted")")
        }
        let data = old.mounts.hiddenData(in: now.mounts)
        losses += data.hidden.map { "data is hidden: \($0.trimmingPrefix("kubernetes: "))" }
        return (
            losses + now.ways.losses(since: old.ways) + now.apps.losses(since: old.apps), notes + data.doubts
        )
    }
}

/// Reads the watched cluster for ``SaveLosses``.
actor LossWatch {
    private var losses = SaveLosses()
    private var watched: Sandbox?

    func beginSave(of profile: Profile, in sandbox: Sandbox) async {
        if watched?.id != sandbox.id { losses = SaveLosses() }
        watched = sandbox
        let mounts = losses.isCurrent ? try? await profile.testbed(in: sandbox).mounts() : nil
        losses.beginSave(with: mounts)
    }

    func judge(_ profile: Profile, in sandbox: Sandbox, version: String) async throws -> (
        losses: [String], notes: [String]
    ) {
        let testbed = try profile.testbed(in: sandbox)
        let healthy = losses.healthy
        async let mounts = testbed.mounts(after: healthy?.mounts)
        async let ways = testbed.waysIn(after: healthy?.ways)
        async let apps = profile.appsInUse(in: sandbox)
        let now = try await ClusterState(mounts: mounts, ways: ways, apps: apps)
        try Task.checkCancellation()
        return losses.judge(now, version: version)
    }
}
