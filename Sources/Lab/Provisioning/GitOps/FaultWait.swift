import Basics
import Judges

/// Gives the new faults of routes and Services time to go away, while a rollout is followed.
struct FaultWait {
    /// After this time with the same routes, one that Traefik has disabled stays so.
    private static let finalSeconds = 10.0

    private(set) var faults: ClusterFaults
    private let grace: Duration
    private let isSave: Bool
    private var faultySince: ContinuousClock.Instant?
    /// The lab prints some notes only once, so those of a look that has ended only for a fault are kept.
    private var earlierNotes: [String] = []

    init(faults: ClusterFaults, grace: Duration, isSave: Bool) {
        self.faults = faults
        self.grace = grace
        self.isSave = isSave
    }

    mutating func addFaults(
        to findings: inout GitOps.Findings, at now: ContinuousClock.Instant, isLastLook: Bool
    ) {
        faults.update(with: findings.faults?.all ?? [], ofVersion: findings.version)
        let new = faults.new
        findings.notes = (earlierNotes + findings.notes).distinct
        if findings.problems.isEmpty { earlierNotes = findings.notes }
        findings.problems += new.map(\.sentence)
        faultySince = new.isEmpty ? nil : faultySince ?? now
        if let lasted = faultySince?.duration(to: now) {
            let unchanged = min(lasted / .seconds(1), findings.faults?.ageOfRoutes ?? 0)
            let isDisabledForGood = unchanged > Self.finalSeconds && new.contains(where: \.isDisabledRoute)
            if isDisabledForGood || new.contains(where: \.isFinal) { findings.isCertain = true }
            if findings.isCertain || lasted > grace || isLastLook { findings.hasFailed = true }
        }
        guard isSave else { return }
        findings.notes += faults.old.map { "not counted: \($0.sentence)" }
        if findings.problems.isEmpty {
            faults.markHealthy()
        } else if findings.hasFailed, !new.isEmpty {
            faults.markReported(forVersion: findings.version)
            findings.notes.append(ClusterFaults.advice)
        }
    }
}
