public import DrillLab
import Judges
import Runbooks

/// A running case of a drill, whose methods are the phases in their order.
///
/// Each phase acts on the lab and adds its observations to one record, from which `Ruling` computes the verdict. No
/// phase recovers the lab: only the runbook's text does.
public actor CaseRun {
    nonisolated let runner: PhaseRunner
    nonisolated let plan: DrillPlan
    private var pendingHandOver: HandOver?
    private var scenario: Scenario?
    private var fault: (any FaultInjector)?

    init(_ plan: DrillPlan, in lab: CaseContext) {
        self.plan = plan
        runner = PhaseRunner(in: lab, beginningWith: plan.completing(lab.newRecord))
    }

    /// Starts the clients, brings the lab into the state in which the case begins, and checks that it is healthy.
    public func steadyState(of scenario: Scenario) async throws {
        self.scenario = scenario
        try await run(
            OpenRealBackups(scenario: scenario), FirstSurvey(scenario: scenario, plan: plan),
            FirstStrike(scenario: scenario, plan: plan), Steady(scenario: scenario), SearchSecrets())
    }

    /// Learns which data the clients change, and then injects the fault.
    public func inject(_ fault: any FaultInjector) async throws {
        self.fault = fault
        try await run(LearnUsualChanges(plan: plan), Inject(fault: fault, backup: scenario?.backup))
    }

    /// Checks that the fault has taken effect, from another place than the one where it was injected.
    public func confirm() async throws {
        guard let fault else { preconditionFailure("a drill must inject the fault before it confirms it") }
        let isFoundLate = plan.variant?.kind == .foundLate
        let lateBackup = isFoundLate ? scenario?.backup : nil
        try await run(Confirm(fault: fault, lateBackup: lateBackup))
    }

    /// Follows the runbook's section exactly as it is written.
    public func followSection(of scenario: Scenario) async throws {
        adoptExpectation(of: scenario)
        try await run(FollowSection(scenario: scenario, fault: fault, plan: plan))
    }

    /// Waits until the lab is healthy with all its replicas, the fault is gone, and every store accepts writes again.
    public func settle() async throws { try await run(settling) }

    /// Reads every write back, and then checks that the recovery is complete and lasts.
    ///
    /// Differences between the surveys do not make this method throw. They are judged at the end of the case, because some
    /// data changes by itself.
    public func checkLedger() async throws {
        try await run(
            ReadBack(), StayHealthy(), CountRestoredData(), SearchSecrets(), Survey(settling: plan.settling),
            BackUpAgain(backup: scenario?.backup),
            Reboot(timeout: plan.settling, settling: settling), AskAfterRecovery(), SaveAgain(),
            VisitAfterRecovery())
    }

    /// Runs all phases of a case.
    public func play(_ scenario: Scenario) async throws {
        try await steadyState(of: scenario)
        try await inject(scenario.fault)
        try await confirm()
        try await followSection(of: scenario)
        try await settle()
        try await checkLedger()
    }

    /// Lets a person recover the lab; call it in place of `followSection(of:)`.
    ///
    /// A scenario may require the runbook to print a message about lost writes. That is not checked when a person does
    /// the recovery.
    package func leaveToAPerson(_ scenario: Scenario) {
        adoptExpectation(of: scenario)
        pendingHandOver = HandOver(moment: runner.lab.now)
    }

    /// The lab that is broken and recovered.
    public nonisolated var system: any SystemUnderTest { runner.lab.system }
    package nonisolated var lab: any RunningLab { runner.lab.system }

    private var settling: Settle { Settle(fault: fault, expectation: scenario?.expect, plan: plan) }

    private func adoptExpectation(of scenario: Scenario) { self.scenario?.expect = scenario.expect }

    /// Runs the phases in order, and turns their `Objection` into the public error ``DrillEnding``.
    private func run(_ phases: any Phase...) async throws {
        if let handOver = pendingHandOver.take() { try await runner.run([handOver]) }
        do { try await runner.run(phases) } catch let objection as Objection {
            throw DrillEnding(objection)
        }
    }
}
