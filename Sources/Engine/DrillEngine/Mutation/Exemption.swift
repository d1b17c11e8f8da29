import Evidence
import Judges
import Runbooks

/// A setting in a manifest that switches off one check for a case, such as `skipRestart`.
///
/// To test whether the setting is needed, the case is run without it.
enum Exemption: Hashable {
    /// Two runs that show whether a case needs a setting such as `skipRestart`: one without it, and one with it.
    struct Trial {
        /// The case to run with the tested setting, such as `skipRestart`, removed.
        let without: DrillCase
        /// The case to run as its author wrote it, with the tested setting (such as `skipRestart`) in place.
        ///
        /// If even this run fails, the trial cannot show that the setting helps.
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

    /// Returns the pairs of runs that show whether a case needs this setting, such as `skipRestart`.
    ///
    /// A pair usually names the same case twice. The caller runs that case first without the setting, and then with it.
    func trials(of one: DrillCase) -> [Trial] {
        // A bad-night variant has an `obstacle` if something prevents it from running.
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
            // To test `skipBadNight`, run the variant that it skips. Compare that with the ordinary case.
            let variant = one.with(NightVariant(kind, of: one.name))
            return [Trial(without: variant, asWritten: one)]
        }
    }

    /// Returns the reason why a case needs this setting, such as `skipRestart`; nil if the verdicts show no need.
    ///
    /// The setting is needed if the case passes with it, and does not pass without it.
    ///
    /// - Parameters:
    ///   - without: The verdict of the run without the setting.
    ///   - asWritten: The verdict of the run with the setting.
    func need(in without: Verdict, asWritten: Verdict) -> String? {
        let passesWithSetting = asWritten.result == .passed
        guard passesWithSetting else { return nil }
        let isConclusiveWithoutSetting = isAnswered(by: without)
        guard isConclusiveWithoutSetting else { return nil }
        if without.result != .passed { return without.reason }
        // Both runs have passed. A `mayDiffer` entry is still needed if removing it causes a warning.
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
    /// Whether a verdict answers the question "does the case need this setting?".
    ///
    /// `passed` and `failed` always answer it. `unproven` answers it only if the setting could have avoided that
    /// result.
    ///
    /// - Parameter verdict: The verdict of a run in which the setting, such as `skipRestart`, was removed.
    func isAnswered(by verdict: Verdict) -> Bool {
        if verdict.result != .unproven { return true }
        // This run had one setting of the case removed, and its survey could not compare some data. That is a real
        // result, because the author may have added the setting to avoid exactly this problem.
        if verdict.cause == .notSeen { return true }
        switch self {
        case .once, .mayDiffer:
            return false
        case .skipBadNight:
            // We ran a bad-night variant that `skipBadNight` normally skips. If the fault did not work in that run, we
            // have found a reason to skip the variant.
            return verdict.cause == .fault || verdict.cause == .notConfirmed
        case .skipRestart:
            // We removed `skipRestart`, so the lab was rebooted. If that reboot made the case unproven, we have found a
            // reason to keep `skipRestart`.
            return verdict.cause == .restart
        }
    }

    /// Prepares the plan for a run without this setting, and gives it a label such as "without skipRestart".
    func apply(to plan: inout DrillPlan) {
        plan.mutation = "without \(name)"
        // Of all the settings that can be removed, only a step's `once` mark is stored in the plan.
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
