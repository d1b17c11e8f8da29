import Evidence

/// The names of a case, a fidelity gate or an applied change, as the run uses them for its lab and verdict.
struct CaseLabel: Sendable {
    let drill: String
    let name: String
    /// The name in progress messages.
    let title: String
    /// Reports a line of progress.
    let say: @Sendable (String) -> Void
    /// Returns a copy of a verdict with the fields that identify this case.
    let naming: @Sendable (Verdict) -> Verdict
}

extension CaseLabel {
    /// The label of a fidelity gate, or of work that all cases of a change share.
    init(_ kind: Verdict.Kind, drill: String, name: String, say: @escaping @Sendable (String) -> Void) {
        self.init(drill: drill, name: name, title: drill, say: say) { blank in
            var verdict = blank
            verdict.kind = kind
            verdict.drill = drill
            verdict.case = name
            verdict.checks = []
            return verdict
        }
    }

    /// The label of a change that is applied to a base.
    init(_ one: ChangeCase, base: String, say: @escaping @Sendable (String) -> Void) {
        let shared = CaseLabel(.apply, drill: Verdict.applySuite, name: one.name, say: say)
        let title = one.variant?.name(of: shared.title) ?? shared.title
        self.init(drill: shared.drill, name: shared.name, title: title, say: say) { blank in
            var verdict = shared.naming(blank)
            verdict.base = base
            verdict.afterDrill = one.afterDrill
            verdict.badNight = one.variant.map { .init(of: one.nameWithoutVariant, variant: $0.rawValue) }
            return verdict
        }
    }
}
