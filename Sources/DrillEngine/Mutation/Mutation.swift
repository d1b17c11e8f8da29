import Evidence
public import Runbooks

/// A change to one run of a case: a mutation, or the removal of an exemption.
protocol Alteration: Sendable {
    func apply(to plan: inout DrillPlan)
    func applied(to scenario: Scenario) -> Scenario
    /// Whether a verdict answers the question, so that another run would show no more.
    func isAnswered(by verdict: Verdict) -> Bool
}

/// One change to a drill, made to see whether the drill notices it.
public enum Mutation: Sendable, Hashable {
    /// Nothing is changed. Unless this passes, the others show nothing.
    case none
    /// The section has no steps, so the lab should stay broken.
    case emptySection
    /// Nothing is injected, so the fault should not be confirmed.
    case faultOff
    /// One step is left out.
    case without(Step)

    /// Its name in verdicts and tables.
    public var name: String {
        switch self {
        case .none: "as written"
        case .emptySection: Verdict.emptySection
        case .faultOff: "fault switched off"
        case .without(let step): "without line \(step.position)"
        }
    }
}

extension Mutation: Alteration {
    func isAnswered(by verdict: Verdict) -> Bool {
        verdict.result != .unproven || self == .faultOff && verdict.cause == .notConfirmed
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
        // An empty section prints nothing, and would fail for that alone in a lab that has healed by itself.
        if self == .emptySection { scenario.lossNotice = nil }
        return scenario
    }
}
