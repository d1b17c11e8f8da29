import Evidence

/// What an applied change has done, as the template needs it.
struct ChangePart {
    let effects: [SurveyPart.Hit]

    /// Nil if it has done nothing.
    init?(_ change: Verdict.ChangeReport) {
        guard !change.effects.isEmpty else { return nil }
        effects = change.effects.map { one in
            let style =
                switch one.kind {
                case .lost: "failed"
                case .notSeen: "unproven"
                case .declared, .removed, .changed, .added: "not-run"
                }
            let state = one.kind == .notSeen ? "could not be checked" : one.kind.rawValue
            return SurveyPart.Hit(what: one.what, state: state, style: style, detail: one.detail)
        }
    }
}
