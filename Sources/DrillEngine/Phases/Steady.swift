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

    func run(in lab: CaseLab, _ record: inout CaseRecord) async throws {
        record.rules = scenario.rules
        try await provingNothing(cause, unhealthy) { try await scenario.arrange?() }
        guard let rules = scenario.rules, let system = lab.system as? any SurveyedSystem else { return }
        let plainRuns = try await lab.quietRuns?.plain(in: .beside, say: lab.say) ?? []
        let began = lab.now
        let withData = record.surveysData
        let requests = plan.section.requests
        do {
            let before = try await provingNothing(cause, unhealthy) {
                // A survey from the time when the sandbox waited for its case is still valid, unless the lab was altered
                // since.
                if let early = lab.draft.earlyReading, withData, scenario.arrange == nil {
                    return early.survey
                }
                return try await system.settledSurvey(withData: withData)
            }
            var survey = SurveyRecord(before: before, plainRuns: plainRuns)
            survey.seconds = lab.now - began
            survey.named = Targets()
            for block in plan.section.steps.flatMap(\.blocks) {
                survey.named?.addPaths(in: block.script, on: nil)
            }
            survey.plainRequests = requests.filter { $0.alone != nil }.map(\.place)
            survey.otherRequests = requests.filter { $0.alone == nil }.map(\.place)
            record.survey = survey
        } catch let error as Objection where !rules.areEnforced {
            record.draft.note("The lab could not be surveyed: \(error).")
        }
    }
}

/// Starts the clients, waits until each store has accepted a write, and records crash loops that already exist.
struct StartClients: Phase {
    let cause = Verdict.Cause.start

    func run(in lab: CaseLab, _ record: inout CaseRecord) async throws {
        async let services = try? (lab.system as? any ProbedSystem)?.services(
            since: [Service].memory, onlyDeaths: true)
        let complaint = record.isDrill ? unhealthy : "the base's lab was not healthy at the start"
        try await provingNothing(cause, complaint) { try await lab.clients.begin() }
        record.crashes.restless = await services?.restless ?? []
    }
}

/// Starts the clients, checks that the lab is healthy, and takes the case's backup while they write.
struct Steady: Phase {
    let cause = Verdict.Cause.start
    let scenario: Scenario

    func run(in lab: CaseLab, _ record: inout CaseRecord) async throws {
        // A scenario with rules comes from `profile.yml`, and its probes do not depend on the clients. To save time, they
        // run while the clients start, unless the clients must first write for a while (`history`).
        let checksEarly = scenario.rules != nil && scenario.history == .zero
        async let early = checksEarly ? scenario.steady() : nil
        try await StartClients().run(in: lab, &record)
        let began = lab.now
        // An error of the probes is kept for later, so that it is thrown inside `provingNothing`.
        let earlyCheck: Result<[String: String]?, any Error>
        do { earlyCheck = .success(try await early) } catch { earlyCheck = .failure(error) }
        try await provingNothing(cause, unhealthy) {
            if scenario.history > .zero {
                lab.say("clients write for \(scenario.history.inWords) before anything happens")
                try await Task.sleep(for: scenario.history)
                // Each store needs a recent acknowledged write. Otherwise the drill could not notice that the fault loses
                // writes.
                try await lab.clients.getThrough(since: began)
            }
            let seen = if let seen = try earlyCheck.get() { seen } else { try await scenario.steady() }
            if let backup = scenario.backup { try await take(backup, in: lab, &record) }
            try lab.mark(.steady(.init(seen: seen, seconds: lab.now)))
        }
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
