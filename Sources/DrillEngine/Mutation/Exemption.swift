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
        /// The case or variant that is run with the exemption removed.
        let without: DrillCase
        /// The case or variant that is run with the manifest unchanged; the comparison counts only if this run passes.
        let asWritten: DrillCase
    }

    /// The step at this line of the runbook is not repeated when the operator starts over.
    case once(line: Int)
    /// The recovery of this case may change an item of the survey, such as `db: table sessions`.
    case mayDiffer(String, ofCase: String)
    /// The case does not run this bad-night variant; if `ofCase` is nil, no case of the drill runs it.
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

    /// Returns the pairs of runs that can show whether a case, or one of its bad-night variants, needs this exemption.
    func trials(of one: DrillCase) -> [Trial] {
        let variants = one.variants.filter { $0.variant?.obstacle == nil }
        switch self {
        case .once:
            // `once` lets the operator skip a finished step in the variant "started over", so that variant is tested.
            let startedOver = variants.filter { $0.variant?.kind == .startedOver }
            return startedOver.map { Trial(without: $0, asWritten: $0) }
        case .mayDiffer:
            return ([one] + variants).map { Trial(without: $0, asWritten: $0) }
        case .skipBadNight(let kind, _):
            // If the variant cannot run for this case anyway, there is nothing to compare.
            guard one.night?.obstacles[kind] == nil else { return [] }
            let skippedVariant = one.with(NightVariant(kind, of: one.name))
            return [Trial(without: skippedVariant, asWritten: one)]
        case .skipRestart:
            return [Trial(without: one, asWritten: one)]
        }
    }

    /// Explains why the run without this exemption is worse than the run with it; nil if it is not worse.
    ///
    /// The run is worse if it no longer passes. For `mayDiffer`, it is also worse if it warns about an item that the
    /// entry had allowed to change. The reason is that, before `schema: 3`, a changed item causes only a warning, and
    /// cannot fail the case. Other warnings appear by chance, and do not count.
    ///
    /// - Parameters:
    ///   - verdict: The verdict of the run without the exemption.
    ///   - asWritten: The verdict of the run with the exemption.
    func need(in verdict: Verdict, asWritten: Verdict) -> String? {
        guard asWritten.result == .passed, isAnswered(by: verdict) else { return nil }
        guard verdict.result == .passed else { return verdict.reason }
        guard case .mayDiffer = self else { return nil }
        let itemsAllowedToChange = asWritten.survey?.declaredItems ?? []
        let itemsWithWarning = verdict.survey?.warnedItems ?? []
        guard let item = itemsWithWarning.first(where: itemsAllowedToChange.contains) else { return nil }
        return "the case warns of `\(item)`"
    }
}

extension Exemption: Alteration {
    /// Whether the verdict of a run without this exemption is clear enough to tell if the exemption is needed.
    ///
    /// `passed` and `failed` are always clear. `unproven` is clear only if the exemption could have prevented its
    /// cause. For example, without `skipRestart` the lab is rebooted, and the case may be unproven because of that
    /// reboot.
    func isAnswered(by verdict: Verdict) -> Bool {
        let preventableCauses: [Verdict.Cause?] =
            switch self {
            case .once, .mayDiffer: [.notSeen]
            case .skipBadNight: [.notSeen, .fault, .notConfirmed]
            case .skipRestart: [.notSeen, .restart]
            }
        return verdict.result != .unproven || preventableCauses.contains(verdict.cause)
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
