import DrillManifest
import Evidence

/// The part of a verdict that is known before a case begins, and any reason not to inject a fault.
public struct VerdictDraft: Sendable {
    /// The verdict, which does not name its drill and case yet.
    var verdict = Verdict(drill: "", case: "")
    /// Why no fault may be injected; nil if one may.
    ///
    /// The isolation does not hold, did not hold when the run began, or could not be checked; the lab is not as `parity.yml`
    /// declares; or the baseline could not be read. The case is then unproven.
    var refusal: (any Error)?
    /// Whether the refusal is that the lab is not as `parity.yml` declares.
    var hasDrift = false
    /// The parts of the lab that must not change, as they were before anything happened; nil if they could not be read.
    var baseline: (any Baseline)?
    /// Returns the source of a case's quiet runs, which show the parts of the lab that change by themselves.
    var quietRuns: @Sendable (DrillPlan) -> QuietRuns? = { _ in nil }
    /// Whether the sandbox must still be there after the verdict; otherwise a quiet run may take its place.
    package var keepsLab = true
    /// A survey that was taken while the sandbox waited for its case.
    var earlyReading: EarlyReading?
    /// The entries of `--may-differ`.
    var mayDiffer: [String] = []
    private let began = ContinuousClock.now
    /// The run that it belongs to.
    let run: EvidenceRun
    /// The checkout that the drills run from; people may edit it meanwhile.
    let checkout: Checkout
    /// Reads the secrets in a sandbox's secret store, by name.
    let secrets: @Sendable (_ folder: String) throws -> [String: String]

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

    /// For how many seconds the case has had its sandbox, or since that was read.
    var age: Double { (earlyReading?.taken ?? began).duration(to: .now).seconds }
}
