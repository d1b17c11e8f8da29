import Evidence
import Runbooks

/// Looks for the control of a case: a run with an empty runbook section, which must fail.
///
/// Without a control, a pass could also mean that the lab recovers by itself. A control stays valid until the case,
/// the probes or the stores change. It does not depend on the plays or on the commit at which it ran.
struct ControlJudge: Sendable {
    /// The verdicts of the runs in which the runbook's section was left empty on purpose, the oldest first.
    let controls: [ProvenVerdict]
    /// The errors from verifying the controls' evidence; if there are any, no control counts.
    var problems: [String] = []
    /// Each profile's cases, probes and stores after the change; a profile without a manifest needs no control.
    let checks: [String: ManifestChecks]
    let requiresSignature: Bool

    /// Explains why no control counts for a case; nil if a control counts, or if the case needs none.
    func obstacle(forCase name: String, in row: RecoveryMap.Row) -> Obstacle? {
        // A drill without a runbook section has no section that a control could leave empty.
        guard row.section != Runbook.noSection, let checks = checks[row.profile] else { return nil }
        // A case with `healsItself` says that the lab recovers without the runbook, so its control could not fail.
        guard !checks.healsItself(drill: row.drill, case: name) else { return nil }
        if let error = problems.first {
            return Obstacle(
                message: "the evidence of its control does not verify: \(error)", remedy: .restoreControls)
        }
        let caseControls = controls.filter { control in
            control.profile == row.profile && control.drill == row.drill && control.case == name
        }
        guard let last = caseControls.last else {
            return .control("it has not yet failed with an empty section")
        }
        let caseDigest = checks.digest(drill: row.drill, case: name)
        let upToDate = caseControls.filter { caseDigest != nil && $0.caseDigest == caseDigest }
        guard let newest = upToDate.last else {
            return .control(
                "the case, the probes or the stores changed since run \(last.run) drilled it with an empty section"
            )
        }
        // A control must fail, so the newest failure without a flaw counts. But a later pass overrides that failure,
        // even if the pass is unsigned. It shows that the lab may now recover without the runbook.
        let deciding = upToDate.last { $0.result == .passed || flaw(of: $0) == nil } ?? newest
        guard let flaw = flaw(of: deciding) else { return nil }
        let message = "with an empty section, run \(deciding.run) \(flaw)"
        return Obstacle(message: message, remedy: isUnsigned(deciding) ? .signedControl : .control)
    }

    /// Explains why a control does not count; nil if it counts.
    private func flaw(of control: ProvenVerdict) -> String? {
        switch control.result {
        case .passed:
            return
                "passed: add a probe that sees the damage, or say in `healsItself` why the lab recovers alone"
        case .unproven: return "is unproven: \(control.reason)"
        case .failed: break
        }
        if isUnsigned(control) { return "failed, but no trusted key signed it" }
        if control.dirty { return "failed, but in a dirty tree" }
        if !control.faultConfirmed { return "failed, but its fault was never confirmed" }
        return control.isolationProblem.map { "failed, but \($0)" }
    }

    private func isUnsigned(_ control: ProvenVerdict) -> Bool { requiresSignature && !control.isTrusted }
}
