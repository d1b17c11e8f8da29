import Basics
import DrillLab
package import Evidence

/// The facts for a verdict that are known before the case begins, such as the commit.
package struct VerdictDraft: Sendable {
    /// The verdict, which does not name its drill and case yet.
    @Indirect package var verdict = Verdict(drill: "", case: "")
    /// The reason why no fault may be injected, which makes the case unproven; nil if the case may run.
    ///
    /// These are the possible reasons:
    /// - The isolation check failed, now or when the run began, or it could not be made.
    /// - The lab's software versions differ from those that `parity.yml` lists.
    /// - The lab's initial state (``baseline``) could not be read.
    var refusal: (any Error)?
    /// Whether the case may not run because the lab's software versions differ from those that `parity.yml` lists.
    var hasDrift = false
    /// It is read before any fault, and is nil if reading failed.
    var baseline: Baseline?
    /// Returns nil for a case that has no quiet runs.
    package var quietRuns: @Sendable (DrillPlan) -> QuietRuns? = { _ in nil }
    /// Whether the case's sandbox is still needed after the verdict, as with `KEEP=1`.
    ///
    /// If false, the sandbox may be closed early, to make room on the host for a quiet run.
    package var keepsLab = true
    /// The survey that was taken while a sandbox, prepared in advance, waited for this case; nil if there is none.
    var earlyReading: EarlyReading?
    package var mayDiffer: [String] = []
    private let began = ContinuousClock.now
    package let run: EvidenceRun
    /// Reads the folder of a sandbox's secrets, and returns each secret under its name.
    let secrets: @Sendable (_ folder: String) throws -> [String: String]

    init(_ run: EvidenceRun, secrets: @escaping @Sendable (String) throws -> [String: String]) {
        self.run = run
        self.secrets = secrets
        let record = run.record
        verdict.commit = record.commit ?? "unknown"
        verdict.dirty = record.dirty ?? true
        verdict.sandbox = Verdict.Sandbox(of: record)
    }

    /// The seconds since this draft was created, or since the sandbox was surveyed in advance if it was.
    var age: Double { (earlyReading?.taken ?? began).duration(to: .now).seconds }
}
