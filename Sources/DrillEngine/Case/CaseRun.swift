import Boundary
import Evidence
import Foundation
import Judges
import Machines
import Runbooks
import Surveys

/// One case of a drill as it runs: steady state, fault, confirmation, section, settling, ledger, verdict.
///
/// A drill calls the methods in this order. None of them recovers the lab: only the runbook's text does.
public actor CaseRun {
    /// The lab that is broken and recovered.
    public nonisolated let system: any SystemUnderTest
    nonisolated let plan: DrillPlan
    nonisolated let evidence: EvidenceCase
    nonisolated let clients: LedgerClients
    /// The secrets that the simulated operator can type, by name.
    nonisolated let secrets: [String: String]
    /// Has the journal redact the secrets that the sandbox has by now.
    nonisolated let learnSecrets: @Sendable () -> Void
    /// What the recovery must leave as it was; nil if that could not be recorded.
    let baseline: (any Baseline)?
    /// What shows which parts of the lab change by themselves; nil for a lab that is not surveyed.
    let controls: (any ControlSource)?
    /// The case as its profile has it, so that a control can repeat it.
    private(set) var declared: DrillCase?
    /// Notices a change of the operator's secrets, which he may need after a boot.
    nonisolated let secretStore: FolderChanges
    nonisolated let host: HostDelays
    nonisolated let round: Round
    /// The recovery that comes before this one in a case that is struck twice.
    nonisolated let firstRound: CaseRun?
    /// What else is demanded of the recovery; nil for a lab that is not surveyed.
    private(set) var rules: RecoveryRules?
    /// The lab before the clients started, and how long it took to read.
    var firstSurvey: (survey: LabSurvey, seconds: Double)?
    /// What shows which files the fault has hit.
    var history = CaseHistory()
    /// The entries of `mayDiffer` that have allowed something.
    var usedDeclarations: Set<String> = []
    /// For how long it has waited for controls.
    var controlSeconds = 0.0
    /// Why the recovery may not survive a boot; nil once a survey has shown that nothing on a machine has changed.
    var reasonToRestart: String? = "the machines' files were not read"
    private(set) var fault: (any FaultInjector)?
    var verdict: Verdict
    /// How far the drill has come.
    var course: DrillCourse
    /// The backup that was taken, and when it began, in seconds since the start of the case.
    private(set) var backup: (of: Scenario.Backup, began: Double)?
    /// Seconds since the start of the case at which the fault was injected.
    private(set) var injected: Double?
    /// The same moment as a date, noted at once because the host's clock may be changed before the section ends.
    private(set) var injectedAt = Date()
    /// Seconds since the start of the case at which the fault was seen from elsewhere.
    private(set) var confirmed: Double?
    /// Seconds since the start of the case at which the section had ended, or the person was done.
    var followed: Double?
    /// The time that a person would have taken for the manual steps so far.
    var humanSeconds = 0.0
    /// The steps after which the operator has started over, counted from 1.
    var breaks: [Int] = []
    /// What sees whether a step changes the lab, if he starts over in a long section.
    var stepWatch: StepWatch?
    /// What must hold after the recovery, besides the lab's health.
    var expectation: Scenario.Check?
    /// Whether more writes may be lost than RECOVERY_MAP.md allows; the section has to report that loss.
    var mayExceedBudget = false
    /// Why the section fails if the lab turns out healthy: it has not reported a loss.
    var silentLoss: (any Error)?
    /// How many seconds before the fault the last surviving write was made, as the section reported it.
    var reportedLoss: Double?
    /// The names of the services that kept dying before the fault.
    private(set) var crashingBeforeFault: Set<String> = []
    /// What asks the probes now and then, from the fault until the lab is healthy.
    var probing: Task<[ProbeFailure], Never>?
    /// Whether nothing that the lab prints may reach the evidence, because it may quote a real backup.
    var withholdsOutput = false
    /// The reason in that case, should it end now; nil before the section has begun.
    var stage: String?
    /// The verdict's notes in that case.
    var notesWithoutOutput: [String]?
    /// What the judges were given so far, if that is recorded.
    var recording = Recording()

    init(
        system: any SystemUnderTest, plan: DrillPlan, in frame: CaseFrame, draft: VerdictDraft,
        as round: Round = .only
    ) throws {
        self.round = round
        firstRound =
            round == .second
            ? try CaseRun(system: system, plan: plan, in: frame, draft: draft, as: .first) : nil
        self.system = system
        self.plan = plan
        evidence = frame.evidence
        verdict = frame.begun
        secrets = frame.secrets
        learnSecrets = frame.learnSecrets
        (baseline, controls, host) = (draft.baseline, draft.controls, frame.host)
        secretStore = FolderChanges(in: system.sandbox.safe)
        course = DrillCourse(isByHand: plan.isByHand)
        clients = try LedgerClients(
            in: system.sandbox, of: frame.evidence, stores: system.stores, round: round)
    }

    /// Goes the whole way of a case, from the steady state to the ledger.
    public func play(_ scenario: Scenario) async throws {
        try await steadyState(of: scenario)
        try await inject(scenario.fault)
        try await confirm()
        try await followSection(of: scenario)
        try await settle()
        try await checkLedger()
    }

    /// Starts the clients, brings the lab into the state in which the case begins, and checks that it is healthy.
    ///
    /// Damage from before the fault must not be blamed on the section, so a lab that is not healthy is unproven.
    public func steadyState(of scenario: Scenario) async throws {
        try await openRealBackups(of: scenario)
        (rules, declared) = (scenario.rules, scenario.declared)
        if let firstRound { try await recoverOnce(from: scenario, in: firstRound) }
        let began = now
        do {
            if round != .second {
                try await scenario.arrange?()
                try await takeFirstSurvey()
            }
            async let services = try? (system as? any ProbedSystem)?.services(since: [Service].memory)
            try await clients.begin()
            if scenario.history > .zero {
                say("clients write for \(scenario.history.inWords) before anything happens")
                let from = now
                try await Task.sleep(for: scenario.history)
                // Without a recent acknowledged write, a store would have nothing to lose.
                try await clients.getThrough(since: from)
            }
            let seen = try await scenario.steady()
            if let backup = scenario.backup {
                say("taking a backup while clients write")
                self.backup = (backup, now)
                try await backup.take()
                if round != .second { history.afterBackup = await traces() }
                try await clients.getThrough(since: now)
            }
            await prepareStepWatch()
            crashingBeforeFault = await services?.restless ?? []
            try mark(.steady(.init(seen: seen, seconds: now - began)))
        } catch let ending as DrillEnding {
            // The ledger's client ended: the lab has nothing to do with it.
            throw ending
        } catch {
            try Task.checkCancellation()
            throw DrillEnding.unproven("the lab was not healthy at the start: \(error)")
        }
    }

    /// Makes one real thing go wrong.
    public func inject(_ fault: any FaultInjector) async throws {
        self.fault = fault
        verdict.fault = .init(kind: fault.kind, target: fault.target)
        let moment = try await injectAndRecord(fault, from: "steady state")
        injected = moment
        injectedAt = Date(timeIntervalSinceNow: moment - now)
        startProbing()
        for store in rules?.discards ?? [] where fault.allowedLoss[store] == nil {
            verdict.ledger.concededSeconds[store] = 0
        }
        for store in rules?.lagging ?? [] { verdict.ledger.concededSeconds[store] = moment }
        guard let backup else { return }
        for store in backup.of.stores { verdict.ledger.concededSeconds[store] = moment - backup.began }
    }

    /// Prepares a fault, journals and injects it, and notes how many seconds of writes each store may lose to it.
    ///
    /// - Returns: When it was injected, in seconds since the start of the case.
    func injectAndRecord(_ fault: any FaultInjector, from state: String) async throws -> Double {
        course.phase = .fault
        do {
            try await fault.prepare()
        } catch {
            try Task.checkCancellation()
            throw DrillEnding.unproven("\(fault.kind) on \(fault.target) could not be prepared: \(error)")
        }
        if injected == nil, round != .second { history.beforeFault = await traces() }
        let moment = try mark(
            .inject(.init(fault: fault.kind, target: fault.target, detail: "from \(state)")))
        say("injecting \(fault.kind) on \(fault.target)")
        do {
            try await fault.inject()
        } catch {
            try Task.checkCancellation()
            throw DrillEnding.unproven("\(fault.kind) on \(fault.target) could not be injected: \(error)")
        }
        verdict.ledger.concededSeconds.merge(fault.allowedLoss) { $1 }
        return moment
    }

    /// Confirms the fault from another vantage than the injector's.
    public func confirm() async throws {
        guard let fault else { preconditionFailure("a drill must inject the fault before it confirms it") }
        let (seen, moment) = try await confirmAndRecord(fault)
        confirmed = moment
        verdict.fault = .init(kind: fault.kind, target: fault.target, confirmed: true, seen: seen)
        await (fault as? any RecheckedFault)?.didConfirm()
        if rules?.areEnforced == true, let injected {
            async let traces = round == .second ? history.afterFault : traces()
            try await clients.tryEveryStore(broken: injected, since: moment) { self.now }
            history.afterFault = await traces
        }
        try await backUpTheDamage()
        if rules?.areEnforced == true || plan.variant?.kind == .foundLate {
            verdict.waitedSeconds = ((now - moment) * 1000).rounded(.down) / 1000
        }
    }

    /// Confirms a fault from elsewhere and journals it.
    ///
    /// - Returns: What was seen, and when, in seconds since the start of the case.
    func confirmAndRecord(_ fault: any FaultInjector) async throws -> (seen: String, at: Double) {
        do {
            let seen = try await fault.confirm()
            let moment = try mark(
                .confirmed(
                    .init(fault: fault.kind, target: fault.target, vantage: fault.vantage, seen: seen)))
            say("confirmed: \(seen)")
            return (seen, moment)
        } catch {
            try Task.checkCancellation()
            course.phase = .notConfirmed
            throw DrillEnding.unproven("the fault was not confirmed: \(error)")
        }
    }

    /// Journals a phase, and returns its moment.
    ///
    /// A first round leaves only its steps in the journal, since times and losses are those of the second.
    @discardableResult
    func mark(_ entry: JournalEntry) throws -> Double {
        round == .first ? now : try evidence.journal.record(entry).at
    }

    /// Seconds since the start of the case.
    nonisolated var now: Double { evidence.journal.elapsed.seconds }

    /// Reports progress; what a probe saw may hold a secret.
    package nonisolated func say(_ line: String) {
        plan.say("\(plan.title): \(evidence.journal.redact(line))")
    }
}
