import Evidence
import Judges
import Runbooks

/// A setting in a manifest that exempts a case from a check.
///
/// To find out whether the setting is needed, the case is run without it. So applying an `Exemption` as an
/// ``Alteration`` removes the setting.
enum Exemption: Hashable {
    /// Two runs whose verdicts are compared to see whether an exemption is needed.
    struct Trial {
        /// The case to run without the exemption.
        let without: DrillCase
        /// The case that must pass with the manifest unchanged.
        let asWritten: DrillCase
    }

    /// The step at this line of the runbook is not repeated when the operator starts over.
    case once(line: Int)
    /// The recovery may change this item of the survey.
    case mayDiffer(String, ofCase: String)
    /// A bad-night variant is not run; if `ofCase` is nil, this applies to the whole drill.
    case skipBadNight(NightVariant.Kind, ofCase: String?)
    /// The lab does not have to survive a reboot after the recovery.
    case skipRestart

    /// All exemptions that apply to a case.
    static func all(of one: DrillCase, following section: Section) -> Set<Exemption> {
        var all: Set<Exemption> = []
        for rule in section.steps.compactMap(\.once) { all.insert(.once(line: rule.line)) }
        for entry in one.mayDiffer { all.insert(.mayDiffer(entry, ofCase: one.name)) }
        if let night = one.night {
            for kind in night.exemptions.keys {
                let isSetOnCase = night.ownExemptions.contains(kind)
                all.insert(.skipBadNight(kind, ofCase: isSetOnCase ? one.name : nil))
            }
        }
        if one.skipRestart != nil { all.insert(.skipRestart) }
        return all
    }

    var name: String {
        switch self {
        case .once(let line): "once at line \(line)"
        case .mayDiffer(let entry, _): "mayDiffer \"\(entry)\""
        case .skipBadNight(let kind, _): "\(NightTerms.key) \"\(kind.rawValue)\""
        case .skipRestart: "skipRestart"
        }
    }

    /// Returns the trials that can show whether a case, or one of its variants, needs this exemption.
    func trials(of one: DrillCase) -> [Trial] {
        let variants = one.variants.filter { $0.variant?.obstacle == nil }
        switch self {
        case .once:
            let startedOver = variants.filter { $0.variant?.kind == .startedOver }
            return startedOver.map { Trial(without: $0, asWritten: $0) }
        case .mayDiffer:
            return ([one] + variants).map { Trial(without: $0, asWritten: $0) }
        case .skipBadNight(let kind, _):
            guard one.night?.obstacles[kind] == nil else { return [] }
            let skippedVariant = one.with(NightVariant(kind, of: one.name))
            return [Trial(without: skippedVariant, asWritten: one)]
        case .skipRestart:
            return [Trial(without: one, asWritten: one)]
        }
    }

    /// Explains why the run without this exemption is worse than the run with it; nil if it is not worse.
    ///
    /// Under an older schema, a `mayDiffer` entry may only prevent a warning about its item, so that warning counts
    /// as worse. Other warnings appear by chance, and do not count.
    func need(in verdict: Verdict, asWritten: Verdict) -> String? {
        guard asWritten.result == .passed, isAnswered(by: verdict) else { return nil }
        guard verdict.result == .passed else { return verdict.reason }
        guard case .mayDiffer = self else { return nil }
        let declared = asWritten.survey?.declaredItems ?? []
        let warned = verdict.survey?.warnedItems ?? []
        guard let item = warned.first(where: declared.contains) else { return nil }
        return "the case warns of `\(item)`"
    }
}

extension Exemption: Alteration {
    /// Whether a verdict shows if the exemption is needed.
    ///
    /// An unproven verdict shows this too, if its cause is one that the exemption would have prevented.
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
