import DrillLab
import Evidence
import Judges
import Runbooks

/// A setting in a manifest that switches off one check for a case, such as `skipRestart`.
///
/// To test whether the setting is needed, the case is run without it.
enum Exemption: Hashable {
    /// Two runs that show whether a case needs an exemption.
    struct Trial {
        let without: DrillCase
        /// If even this run fails, the trial cannot show that the exemption helps.
        let asWritten: DrillCase
    }

    /// The step at this line of the runbook is marked to run only once, even if the operator starts the section over.
    case once(line: Int)
    /// In the case named `ofCase`, this item, such as `db: table sessions`, may differ after the recovery.
    case mayDiffer(String, ofCase: String)
    /// This bad-night variant is skipped for the case named `ofCase`, or for the whole drill if `ofCase` is nil.
    case skipBadNight(NightVariant.Kind, ofCase: String?)
    /// The lab does not have to survive a reboot after the recovery.
    case skipRestart

    static func all(of one: DrillCase, following section: Section) -> Set<Exemption> {
        var all: Set<Exemption> = []
        for rule in section.steps.compactMap(\.once) { all.insert(.once(line: rule.line)) }
        for entry in one.mayDiffer { all.insert(.mayDiffer(entry, ofCase: one.name)) }
        all.formUnion(skippedBadNights(of: one))
        if one.skipRestart != nil { all.insert(.skipRestart) }
        return all
    }

    private static func skippedBadNights(of one: DrillCase) -> [Exemption] {
        let night = one.night
        return night.exemptions.keys.map { kind in
            let isSkippedByCaseItself = night.ownExemptions.contains(kind)
            return .skipBadNight(kind, ofCase: isSkippedByCaseItself ? one.name : nil)
        }
    }

    var name: String {
        switch self {
        case .once(let line): "once at line \(line)"
        case .mayDiffer(let entry, _): "mayDiffer \"\(entry)\""
        case .skipBadNight(let kind, _): "\(NightTerms.key) \"\(kind.rawValue)\""
        case .skipRestart: "skipRestart"
        }
    }

    func trials(of one: DrillCase) -> [Trial] {
        let runnableVariants = one.variants.filter { $0.variant?.obstacle == nil }
        switch self {
        case .once:
            // Only an operator who starts over skips a step that is marked `once`.
            let startedOver = runnableVariants.filter { $0.variant?.kind == .startedOver }
            return startedOver.map { Trial(without: $0, asWritten: $0) }
        case .mayDiffer:
            return ([one] + runnableVariants).map { Trial(without: $0, asWritten: $0) }
        case .skipRestart:
            return [Trial(without: one, asWritten: one)]
        case .skipBadNight(let kind, _):
            let couldRunVariant = one.night.obstacles[kind] == nil
            guard couldRunVariant else { return [] }
            // The skipped variant is compared with the ordinary case.
            let variant = one.with(NightVariant(kind, of: one.name))
            return [Trial(without: variant, asWritten: one)]
        }
    }

    /// Returns the reason why a case needs this exemption; nil if the verdicts with and without it show no need.
    func need(in without: Verdict, asWritten: Verdict) -> String? {
        let passesWithSetting = asWritten.result == .passed
        guard passesWithSetting else { return nil }
        let isConclusiveWithoutSetting = isAnswered(by: without)
        guard isConclusiveWithoutSetting else { return nil }
        return without.result == .passed ? nil : without.reason
    }
}

extension Exemption: Alteration {
    /// An unproven run without the exemption is an answer only if the exemption could have avoided that result.
    func isAnswered(by verdict: Verdict) -> Bool {
        if verdict.result != .unproven { return true }
        // The author may have added the exemption just because the survey cannot compare some data.
        if verdict.cause == .notSeen { return true }
        switch self {
        case .once, .mayDiffer:
            return false
        case .skipBadNight:
            // A fault that does not work in the variant is a reason to skip the variant.
            return verdict.cause == .fault || verdict.cause == .notConfirmed
        case .skipRestart:
            // A reboot that makes the case unproven is a reason to skip the reboot.
            return verdict.cause == .restart
        }
    }

    func apply(to plan: inout DrillPlan) {
        plan.mutation = "without \(name)"
        if case .once(let line) = self { plan.section = plan.section.removingOnce(at: line) }
    }

    func applied(to scenario: Scenario) -> Scenario {
        var scenario = scenario
        if case .mayDiffer(let entry, _) = self { scenario.rules.mayDiffer.removeAll { $0 == entry } }
        if self == .skipRestart { scenario.rules.skipRestart = nil }
        return scenario
    }
}
