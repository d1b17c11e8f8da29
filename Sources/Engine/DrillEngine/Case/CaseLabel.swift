package import Evidence

/// The names that identify a case in progress messages and in its verdict.
package struct CaseLabel: Sendable {
    package let drill: String
    package let name: String
    let title: String
    package let say: @Sendable (String) -> Void
    /// Returns a copy of a verdict with the fields that identify this case.
    let naming: @Sendable (Verdict) -> Verdict
}

extension CaseLabel {
    /// Makes the label for something that is not a drill, such as an applied change.
    ///
    /// The verdict shows `drill` as its drill, and `name` as its case. Progress messages show only `drill`.
    package init(_ kind: Verdict.Kind, drill: String, name: String, say: @escaping @Sendable (String) -> Void)
    {
        self.init(drill: drill, name: name, title: drill, say: say) { blank in
            var verdict = blank
            verdict.kind = kind
            verdict.drill = drill
            verdict.case = name
            verdict.checks = []
            return verdict
        }
    }

    package init(_ changeCase: ChangeCase, base: String, say: @escaping @Sendable (String) -> Void) {
        let plain = CaseLabel(.apply, drill: Verdict.applySuite, name: changeCase.name, say: say)
        let title = changeCase.variant?.name(of: plain.title) ?? plain.title
        self.init(drill: plain.drill, name: plain.name, title: title, say: say) { blank in
            var verdict = plain.naming(blank)
            verdict.base = base
            verdict.afterDrill = changeCase.afterDrill
            verdict.badNight = changeCase.variant.map { variant in
                Verdict.BadNight(of: changeCase.nameWithoutVariant, variant: variant.rawValue)
            }
            return verdict
        }
    }
}
