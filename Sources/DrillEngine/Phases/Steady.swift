import Boundary
import Evidence
import Judges
import Runbooks
import Surveys

/// The verdict's reason if something goes wrong before the fault, which is not the runbook's failure.
private let unhealthy = "the lab was not healthy at the start"

/// Takes the survey with which the recovered lab is later compared.
///
/// The clients have not started yet, so their writes are not in this survey. Only the ledger judges whether those are lost.
struct FirstSurvey: Phase {
    let cause = Verdict.Cause.start
    let scenario: Scenario
    let plan: DrillPlan

    /// Brings the lab into the state in which the case begins, and records its survey and the quiet runs.
    func run(in lab: CaseLab, _ record: inout CaseRecord) async throws {
        record.rules = scenario.rules
        try await provingNothing(cause, unhealthy) { try await scenario.arrange?() }
        guard let rules = scenario.rules, let system = lab.system as? any SurveyedSystem else { return }
        let plainRuns = try await lab.quietRuns?.plain(in: .beside, say: lab.say) ?? []
        let began = lab.now
        do {
            let before = try await firstSurvey(of: system, in: lab, withData: record.surveysData)
            var survey = SurveyRecord(before: before, plainRuns: plainRuns)
            survey.seconds = lab.now - began
            addPathsAndRequestsOfSection(to: &survey)
            record.survey = survey
        } catch let error as Objection where !rules.areEnforced {
            record.draft.note("The lab could not be surveyed: \(error).")
        }
    }

    /// Returns a survey of the lab before the fault; an error makes the case unproven.
    ///
    /// A sandbox may have been surveyed while it waited for its case. That survey has the data, and is used unless the
    /// scenario has altered the lab since.
    private func firstSurvey(of system: any SurveyedSystem, in lab: CaseLab, withData: Bool) async throws
        -> LabSurvey
    {
        let hasAlteredLab = scenario.arrange != nil
        if let early = lab.draft.earlyReading, withData, !hasAlteredLab { return early.survey }
        return try await provingNothing(cause, unhealthy) {
            try await system.settledSurvey(withData: withData)
        }
    }

    /// Records which file paths the section's commands name, and where in the section they send HTTP requests.
    private func addPathsAndRequestsOfSection(to survey: inout SurveyRecord) {
        var paths = Targets()
        for block in plan.section.steps.flatMap(\.blocks) { paths.addPaths(in: block.script, on: nil) }
        survey.named = paths
        // Only a plain GET has `alone`, a section with which a quiet run can repeat it.
        let requests = plan.section.requests
        survey.plainRequests = requests.filter { $0.alone != nil }.map(\.place)
        survey.otherRequests = requests.filter { $0.alone == nil }.map(\.place)
    }
}

/// Starts the clients, waits until each store has accepted a write, and records crash loops that already exist.
struct StartClients: Phase {
    let cause = Verdict.Cause.start

    /// Starts the clients, and meanwhile finds the services that are already in a crash loop.
    func run(in lab: CaseLab, _ record: inout CaseRecord) async throws {
        async let crashedServices = try? (lab.system as? any ProbedSystem)?.services(
            since: [Service].memory, onlyDeaths: true)
        let complaint = record.isDrill ? unhealthy : "the base's lab was not healthy at the start"
        try await provingNothing(cause, complaint) { try await lab.clients.begin() }
        record.crashes.restless = await crashedServices?.restless ?? []
    }
}

/// Starts the clients, checks that the lab is healthy, and takes the case's backup while they write.
struct Steady: Phase {
    let cause = Verdict.Cause.start
    let scenario: Scenario

    /// Starts the clients, checks that the lab is healthy, and takes the case's backup.
    func run(in lab: CaseLab, _ record: inout CaseRecord) async throws {
        async let earlyProbes = mayProbeWhileClientsStart ? scenario.steady() : nil
        try await StartClients().run(in: lab, &record)
        let began = lab.now
        // An error of the probes is thrown only below, where it makes the case unproven.
        let earlyResult: Result<[String: String]?, any Error>
        do { earlyResult = .success(try await earlyProbes) } catch { earlyResult = .failure(error) }
        try await provingNothing(cause, unhealthy) {
            try await letClientsWrite(since: began, in: lab)
            let seenEarly = try earlyResult.get()
            let seen = if let seenEarly { seenEarly } else { try await scenario.steady() }
            if let backup = scenario.backup { try await take(backup, in: lab, &record) }
            try lab.mark(.steady(.init(seen: seen, seconds: lab.now)))
        }
    }

    /// Whether the probes may run while the clients start, which saves time.
    ///
    /// The probes of a manifest do not depend on the clients. But if the clients must first write for a while, the probes
    /// run after that.
    private var mayProbeWhileClientsStart: Bool {
        let isFromManifest = scenario.rules != nil
        return isFromManifest && scenario.history == .zero
    }

    /// Lets the clients write for the time that the scenario requires before the fault, if it requires any.
    private func letClientsWrite(since began: Double, in lab: CaseLab) async throws {
        guard scenario.history > .zero else { return }
        lab.say("clients write for \(scenario.history.inWords) before anything happens")
        try await Task.sleep(for: scenario.history)
        // Each store needs a recent acknowledged write. Otherwise the drill could not notice that the fault loses writes.
        try await lab.clients.getThrough(since: began)
    }

    /// Takes the backup, and waits until each store has acknowledged a write that the backup does not contain.
    private func take(_ backup: Scenario.Backup, in lab: CaseLab, _ record: inout CaseRecord) async throws {
        lab.say("taking a backup while clients write")
        record.backedUp = lab.now
        record.ledger.backupInterval = backup.productionInterval?.seconds
        do { try await backup.take() } catch let error as JobNeverRuns {
            throw Objection.failed(.backup, "\(error)")
        }
        await lab.trace(\.afterBackup, &record)
        try await lab.clients.getThrough(since: lab.now)
    }
}
