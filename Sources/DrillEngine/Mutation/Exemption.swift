import Evidence
import Judges
import Runbooks

/// A setting in a manifest that switches off one check for a case, such as `skipRestart`.
///
/// To test whether the setting is needed, the case is run without it.
enum Exemption: Hashable {
    /// Two runs whose verdicts are compared to see whether an exemption is needed.
    struct Trial {
        /// The case or variant that is run with the exemption removed.
        let without: DrillCase
        /// The case or variant that is run with the exemption in place.
        ///
        /// This run must pass. Otherwise, a failure without the exemption does not show that the exemption is needed.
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

    /// Returns all settings that switch off a check for this case, such as `skipRestart`.
    ///
    /// They include the steps of `section` that are marked `once`, which an operator who starts over does not repeat.
    static func all(of one: DrillCase, following section: Section) -> Set<Exemption> {
        var all: Set<Exemption> = []
        for rule in section.steps.compactMap(\.once) { all.insert(.once(line: rule.line)) }
        for entry in one.mayDiffer { all.insert(.mayDiffer(entry, ofCase: one.name)) }
        all.formUnion(skippedBadNights(of: one))
        if one.skipRestart != nil { all.insert(.skipRestart) }
        return all
    }

    /// Returns one exemption for each bad-night variant that the manifest skips, for this case or for its whole drill.
    private static func skippedBadNights(of one: DrillCase) -> [Exemption] {
        guard let night = one.night else { return [] }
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

    /// Returns the pairs of runs that test whether a case needs this exemption.
    ///
    /// Each pair (a trial) has one run without the exemption and one with it. Some exemptions only matter in a
    /// bad-night variant, so their trials run that variant.
    func trials(of one: DrillCase) -> [Trial] {
        let runnableVariants = one.variants.filter { $0.variant?.obstacle == nil }
        switch self {
        case .once:
            // A step marked `once` is skipped when the operator begins the section again. So only the variant "started
            // over" can test that mark.
            let startedOver = runnableVariants.filter { $0.variant?.kind == .startedOver }
            return startedOver.map { Trial(without: $0, asWritten: $0) }
        case .mayDiffer:
            return ([one] + runnableVariants).map { Trial(without: $0, asWritten: $0) }
        case .skipRestart:
            return [Trial(without: one, asWritten: one)]
        case .skipBadNight(let kind, _):
            let couldRunVariant = one.night?.obstacles[kind] == nil
            guard couldRunVariant else { return [] }
            // The exemption skips this variant. So the run without the exemption is the variant, and the run with the
            // exemption is the ordinary case.
            let skippedVariant = one.with(NightVariant(kind, of: one.name))
            return [Trial(without: skippedVariant, asWritten: one)]
        }
    }

    /// Returns the reason why this exemption is needed; nil if the two verdicts do not show that it is.
    ///
    /// It is needed if the case passes with it, and does not pass without it. A `mayDiffer` entry is also needed if it
    /// prevents a warning about its item.
    ///
    /// - Parameters:
    ///   - without: The verdict of the run without the exemption.
    ///   - asWritten: The verdict of the run with the exemption.
    func need(in without: Verdict, asWritten: Verdict) -> String? {
        let areComparable = asWritten.result == .passed && isAnswered(by: without)
        guard areComparable else { return nil }
        if without.result != .passed { return without.reason }
        if case .mayDiffer = self { return Self.warningAboutItem(allowedIn: asWritten, warnedOfIn: without) }
        return nil
    }

    /// Describes a warning about a changed item that appears only when the `mayDiffer` entry is removed.
    ///
    /// If the manifest's `schema` is below 3, a changed item cannot fail the case. The warning is then the only sign
    /// that the entry is needed.
    ///
    /// - Returns: Nil if there is no such warning.
    private static func warningAboutItem(allowedIn asWritten: Verdict, warnedOfIn without: Verdict) -> String?
    {
        let itemsAllowedToDiffer = asWritten.survey?.declaredItems ?? []
        let itemsWithWarning = without.survey?.warnedItems ?? []
        // Look only for a warning about an item that `mayDiffer` lists. Other warnings have nothing to do with this
        // exemption.
        guard let item = itemsWithWarning.first(where: itemsAllowedToDiffer.contains) else { return nil }
        return "the case warns of `\(item)`"
    }
}

extension Exemption: Alteration {
    /// Whether the verdict of a run without this exemption can be used to decide if the exemption is needed.
    ///
    /// `passed` and `failed` can always be used. `unproven` can be used only if its cause is a check that the exemption
    /// would have skipped.
    func isAnswered(by verdict: Verdict) -> Bool {
        if verdict.result != .unproven { return true }
        // The case is unproven because the survey could not compare some data. The exemption may be there to avoid
        // exactly that, so this verdict is usable.
        if verdict.cause == .notSeen { return true }
        switch self {
        case .once, .mayDiffer:
            return false
        case .skipBadNight:
            // The variant's fault could not be injected or confirmed. That may be why the manifest skips it.
            return verdict.cause == .fault || verdict.cause == .notConfirmed
        case .skipRestart:
            // The verdict is usable if the reboot made the case unproven, because `skipRestart` skips the reboot.
            return verdict.cause == .restart
        }
    }

    /// Labels the plan as a run without this exemption, for example "without skipRestart".
    ///
    /// If the exemption is a step's `once` mark, this also removes the mark from the plan's section. `applied(to:)`
    /// removes `mayDiffer` and `skipRestart`.
    func apply(to plan: inout DrillPlan) {
        plan.mutation = "without \(name)"
        if case .once(let line) = self { plan.section = plan.section.removingOnce(at: line) }
    }

    /// Removes a `mayDiffer` or `skipRestart` exemption from the scenario; the other kinds are not stored there.
    func applied(to scenario: Scenario) -> Scenario {
        var scenario = scenario
        if case .mayDiffer(let entry, _) = self { scenario.rules?.mayDiffer.removeAll { $0 == entry } }
        if self == .skipRestart { scenario.rules?.skipRestart = nil }
        return scenario
    }
}
