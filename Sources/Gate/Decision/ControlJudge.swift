import Evidence
import Runbooks

/// Looks for the control which shows that a case can fail: its drill with an empty section.
///
/// Nothing else tells a good runbook from a lab that heals by itself. A control is compared with the case, the probes
/// and the stores alone, so it outlives changes of the plays, and the commit that it was made at.
struct ControlJudge: Sendable {
    /// The verdicts with an empty section, the oldest first.
    let controls: [ProvenVerdict]
    /// What is wrong with their trail; if there is anything, none of them counts.
    var problems: [String] = []
    /// The change's own cases, probes and stores, by profile; one without a manifest needs no control.
    let checks: [String: ManifestChecks]
    let requiresSignature: Bool

    /// Why no control counts for a case of a drill; nil if one does, or if it needs none.
    func obstacle(_ row: RecoveryMap.Row, _ name: String) -> Obstacle? {
        // Without a section, there is nothing whose absence a control could show.
        guard row.section != Runbook.noSection, let checks = checks[row.profile],
            !checks.healsItself(drill: row.drill, case: name)
        else {
            return nil
        }
        if let error = problems.first {
            return Obstacle(
                words: "the evidence of its control does not verify: \(error)", remedy: .restoreControls)
        }
        let own = controls.filter { $0.profile == row.profile && $0.drill == row.drill && $0.case == name }
        guard let last = own.last else { return .control("it has not yet failed with an empty section") }
        let wanted = checks.digest(drill: row.drill, case: name)
        let current = own.reversed().filter { wanted != nil && $0.caseDigest == wanted }
        guard let newest = current.first else {
            return .control(
                "the case, the probes or the stores changed since run \(last.run) drilled it with an empty section"
            )
        }
        // A later pass outweighs a failure, however it was made: the lab may have learnt to heal by itself.
        let telling = current.first { $0.result == .passed || flaw(of: $0) == nil } ?? newest
        guard let flaw = flaw(of: telling) else { return nil }
        let words = "with an empty section, run \(telling.run) \(flaw)"
        return Obstacle(words: words, remedy: isUnsigned(telling) ? .signControl : .control)
    }

    /// Why a control does not count; nil if it does.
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
