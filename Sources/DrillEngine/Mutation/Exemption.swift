import Evidence
import Judges
import Runbooks

/// A line of a manifest that exempts a case from a check; as an alteration, the exemption is removed.
enum Exemption: Hashable {
    case once(line: Int)
    case mayDiffer(String, ofCase: String)
    /// If `ofCase` is nil, the exemption applies to the whole drill.
    case skipBadNight(NightVariant.Kind, ofCase: String?)
    case skipRestart

    /// All exemptions that apply to a case.
    static func all(of one: DrillCase, following section: Section) -> Set<Exemption> {
        var all = Set(section.steps.compactMap(\.once).map { once(line: $0.line) })
        for entry in one.mayDiffer { all.insert(.mayDiffer(entry, ofCase: one.name)) }
        for (kind, _) in one.night?.exemptions ?? [:] {
            all.insert(
                .skipBadNight(kind, ofCase: one.night?.ownExemptions.contains(kind) == true ? one.name : nil))
        }
        return one.skipRestart == nil ? all : all.union([.skipRestart])
    }

    var name: String {
        switch self {
        case .once(let line): "once at line \(line)"
        case .mayDiffer(let entry, _): "mayDiffer \"\(entry)\""
        case .skipBadNight(let kind, _): "\(NightTerms.key) \"\(kind.rawValue)\""
        case .skipRestart: "skipRestart"
        }
    }

    /// The runs of a case that may need it, each with the run that must pass as written.
    func trials(of one: DrillCase) -> [(without: DrillCase, asWritten: DrillCase)] {
        let variants = one.variants.filter { $0.variant?.obstacle == nil }
        return switch self {
        case .once: variants.filter { $0.variant?.kind == .startedOver }.map { ($0, $0) }
        case .mayDiffer: ([one] + variants).map { ($0, $0) }
        case .skipBadNight(let kind, _):
            one.night?.obstacles[kind] == nil ? [(one.with(NightVariant(kind, of: one.name)), one)] : []
        case .skipRestart: [(one, one)]
        }
    }

    /// Explains why the run without this exemption is worse than the run with it; nil if it is not worse.
    ///
    /// Under an older schema, it may only prevent a warning. Other warnings come and go by chance, and do not count.
    func need(in verdict: Verdict, asWritten: Verdict) -> String? {
        guard asWritten.result == .passed, isAnswered(by: verdict) else { return nil }
        guard verdict.result == .passed else { return verdict.reason }
        guard case .mayDiffer = self else { return nil }
        let declared = asWritten.survey?.declaredItems ?? []
        return verdict.survey?.warnedItems?.first(where: declared.contains).map { item in
            "the case warns of `\(item)`"
        }
    }
}

extension Exemption: Alteration {
    /// An exemption may be all that keeps a case from being unproven.
    func isAnswered(by verdict: Verdict) -> Bool {
        let causes: [Verdict.Cause?] =
            switch self {
            case .once, .mayDiffer: [.notSeen]
            case .skipBadNight: [.notSeen, .fault, .notConfirmed]
            case .skipRestart: [.notSeen, .restart]
            }
        return verdict.result != .unproven || causes.contains(verdict.cause)
    }

    func apply(to plan: inout DrillPlan) {
        plan.mutation = "without \(name)"
        if case .once(let line) = self { plan.section = plan.section.removingOnce(at: line) }
    }

    func applied(to scenario: Scenario) -> Scenario {
        var scenario = scenario
        if case .mayDiffer(let entry, _) = self { scenario.rules?.mayDiffer.removeAll { $0 == entry } }
        if self == .skipRestart { scenario.rules?.skipRestart = nil }
        return scenario
    }
}
