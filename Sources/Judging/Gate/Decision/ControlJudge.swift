import Evidence
import Runbooks

/// Looks for the control of a case: a run with an empty runbook section, which must fail.
///
/// Without a control, a pass could also mean that the lab recovers by itself. A control stays valid until the case,
/// the probes or the stores change. It does not depend on the plays or on the commit at which it ran.
struct ControlJudge: Sendable {
    /// The oldest first.
    let controls: [ProvenVerdict]
    /// The errors from verifying the controls' evidence; if there are any, no control counts.
    var problems: [String] = []
    /// Each profile's cases, probes and stores after the change; profiles without a manifest are left out.
    let checks: [String: ManifestChecks]
    let requiresSignature: Bool

    /// Returns nil if the case has a valid control, or needs none.
    func obstacle(forCase name: String, in row: RecoveryMap.Row) -> Obstacle? {
        guard let manifest = checks[row.profile], Self.needsControl(name, in: row, definedBy: manifest) else {
            return nil
        }
        if let error = problems.first {
            return Obstacle(
                message: "the evidence of its control does not verify: \(error)", remedy: .restoreControls)
        }
        let caseControls = controls.filter { control in
            control.profile == row.profile && control.drill == row.drill && control.case == name
        }
        guard let newest = caseControls.last else {
            return .control("it has not yet failed with an empty section")
        }
        let currentDigest = manifest.digest(drill: row.drill, case: name)
        let upToDate = caseControls.filter { currentDigest != nil && $0.caseDigest == currentDigest }
        guard let deciding = decidingControl(among: upToDate) else {
            return .control(
                "the case, the probes or the stores changed since run \(newest.run) drilled it with an empty section"
            )
        }
        guard let flaw = flaw(of: deciding) else { return nil }
        return Obstacle(
            message: "with an empty section, run \(deciding.run) \(flaw)",
            remedy: isUnsigned(deciding) ? .signedControl : .control,
            setback: deciding.result == .passed ? Self.cannotFail : nil)
    }

    private static let cannotFail = Obstacle.Setback(
        hasFailed: false, facts: ["the case passes without the runbook too"],
        advice: "add a probe that sees the damage, or say in `healsItself` why the lab recovers alone")

    /// A case cannot be shown to fail if its drill has no section, or if the lab recovers by itself.
    private static func needsControl(
        _ caseName: String, in row: RecoveryMap.Row, definedBy manifest: ManifestChecks
    ) -> Bool {
        row.section != Runbook.noSection && !manifest.healsItself(drill: row.drill, case: caseName)
    }

    private func decidingControl(among oldestFirst: [ProvenVerdict]) -> ProvenVerdict? {
        let newestWithClearResult = oldestFirst.last { control in
            // A control is meant to fail. A pass is always a clear result: the lab has recovered without the runbook.
            if control.result == .passed { return true }
            return control.result == .failed && flaw(of: control) == nil
        }
        return newestWithClearResult ?? oldestFirst.last
    }

    /// Returns a text that continues a message after "run X"; nil if the control counts.
    private func flaw(of control: ProvenVerdict) -> String? {
        switch control.result {
        case .passed: return "passed"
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
