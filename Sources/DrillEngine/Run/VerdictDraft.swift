import DrillManifest
import Evidence

/// The facts for a verdict that are known before the case begins, such as the commit.
public struct VerdictDraft: Sendable {
    /// The verdict, which does not name its drill and case yet.
    var verdict = Verdict(drill: "", case: "")
    /// The reason why no fault may be injected, which makes the case unproven; nil if the case may run.
    ///
    /// These are the possible reasons:
    /// - The isolation check failed, now or when the run began, or it could not be made.
    /// - The lab differs from `parity.yml`.
    /// - The baseline could not be read.
    var refusal: (any Error)?
    /// Whether the case is refused because the lab differs from `parity.yml`.
    var hasDrift = false
    /// The initial state of the parts of the lab that must not change; nil if it could not be read.
    var baseline: (any Baseline)?
    /// Returns the object that provides a case's quiet runs; nil if the case has none.
    ///
    /// A quiet run has no fault, and so shows which parts of the lab change by themselves.
    var quietRuns: @Sendable (DrillPlan) -> QuietRuns? = { _ in nil }
    /// Whether the case's sandbox is still needed after the verdict, as with `KEEP=1`.
    ///
    /// If false, the sandbox may be closed early, to make room on the host for a quiet run.
    package var keepsLab = true
    /// A survey that was taken before the case began; only a sandbox that was restored in advance can have one.
    var earlyReading: EarlyReading?
    /// The values of the option `--may-differ`, which name what a change is allowed to alter.
    var mayDiffer: [String] = []
    private let began = ContinuousClock.now
    /// The run that the case belongs to.
    let run: EvidenceRun
    /// The checkout that the drills run from; the user may edit it while they run.
    let checkout: Checkout
    /// Reads the secrets in a sandbox's secret store, by name.
    let secrets: @Sendable (_ folder: String) throws -> [String: String]

    /// Creates a draft, and copies the commit and the sandbox's description from `run`.
    ///
    /// - Parameter secrets: Reads a sandbox's secrets from a folder, and returns them by name.
    init(
        _ run: EvidenceRun, of checkout: Checkout,
        secrets: @escaping @Sendable (String) throws -> [String: String]
    ) {
        self.run = run
        self.checkout = checkout
        self.secrets = secrets
        let record = run.record
        verdict.commit = record.commit ?? "unknown"
        verdict.dirty = record.dirty ?? true
        verdict.sandbox = Verdict.Sandbox(of: record)
    }

    /// The age of ``earlyReading`` in seconds; if that is nil, the age of this draft.
    var age: Double { (earlyReading?.taken ?? began).duration(to: .now).seconds }
}
