import Evidence

/// What a run needs to know of a case, a fidelity gate or an applied change to give it a lab and a verdict.
struct CaseLabel: Sendable {
    let drill: String
    let name: String
    /// How progress names it.
    let title: String
    /// Reports a line of progress.
    let say: @Sendable (String) -> Void
    /// Makes a verdict say which case it is of.
    let naming: @Sendable (Verdict) -> Verdict
}

extension CaseLabel {
    /// The label of a fidelity gate, or of a change that is applied to a base.
    init(
        _ kind: Verdict.Kind, drill: String, name: String, base: String? = nil,
        night: Verdict.BadNight? = nil,
        say: @escaping @Sendable (String) -> Void
    ) {
        self.init(drill: drill, name: name, title: drill + (night.map { " [\($0.variant)]" } ?? ""), say: say)
        { blank in
            var verdict = blank
            (verdict.kind, verdict.drill, verdict.case, verdict.base) = (kind, drill, name, base)
            verdict.checks = []
            verdict.badNight = night
            return verdict
        }
    }
}
