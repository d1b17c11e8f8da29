import DrillLab
import Evidence
package import Runbooks

/// Something that is done differently in one run of a case: a ``Mutation``, or the removal of an ``Exemption``.
protocol Alteration: Sendable {
    func apply(to plan: inout DrillPlan)
    func applied(to scenario: Scenario) -> Scenario
    /// Whether the verdict of a run with this alteration is clear enough that the case need not be run again.
    func isAnswered(by verdict: Verdict) -> Bool
}

/// One change to a drill, made to see whether the drill notices it.
package enum Mutation: Sendable, Hashable {
    /// Nothing is changed; the other mutations are meaningful only if this run passes.
    case none
    /// The section has no steps, so the lab should stay broken.
    case emptySection
    /// Nothing is injected, so the fault should not be confirmed.
    case faultOff
    /// One step is left out.
    case without(Step)

    /// The name of the mutation in verdicts and tables.
    package var name: String {
        switch self {
        case .none: "as written"
        case .emptySection: Verdict.emptySection
        case .faultOff: "fault switched off"
        case .without(let step): "without line \(step.position)"
        }
    }

    func expects(_ verdict: Verdict, of one: DrillCase) -> Bool {
        switch self {
        case .none, .without:
            // The unchanged case must pass. A run without one step (`.without`) is not a control, and never gets here.
            return verdict.result == .passed
        case .faultOff:
            return verdict.cause == .notConfirmed
        case .emptySection:
            // Without any steps, only a case that is known to heal by itself may pass.
            let hasHealedItself = one.healsItself && verdict.result == .passed
            return verdict.result == .failed || hasHealedItself
        }
    }
}

extension Mutation: Alteration {
    func isAnswered(by verdict: Verdict) -> Bool {
        if verdict.result != .unproven { return true }
        // Without its fault, a case is expected to be unproven, because the fault cannot be confirmed.
        return self == .faultOff && verdict.cause == .notConfirmed
    }

    func apply(to plan: inout DrillPlan) {
        plan.mutation = name
        switch self {
        case .none, .faultOff: break
        case .emptySection: plan.section = plan.section.emptied
        case .without(let step): plan.section = plan.section.removing(step: step)
        }
    }

    func applied(to scenario: Scenario) -> Scenario {
        var scenario = scenario
        if self == .faultOff { scenario.fault = scenario.fault.switchedOff }
        // Do not require an empty section to print a message about lost writes. The case would fail for the missing
        // message, but it must fail because the lab stays broken.
        if self == .emptySection { scenario.mustReport = nil }
        return scenario
    }
}
