import Boundary
import DrillManifest
package import Evidence
package import Judges
import Runbooks
import Surveys

private let notHealthyAtStart = "the lab was not healthy at the start"

/// Takes the first survey; the recovered lab is later compared with it.
///
/// The clients start after this survey. The ledger checks their writes.
struct FirstSurvey: Phase {
    let cause = Verdict.Cause.start
    let scenario: Scenario
    let plan: DrillPlan

    func run(in lab: CaseContext, _ record: inout CaseRecord) async throws {
        record.rules = scenario.rules
        try await unprovenOnError(cause, notHealthyAtStart) { try await scenario.arrange?() }
        guard scenario.rules != nil, let system = lab.system.surveyed else { return }
        // If the shared quiet runs do not exist yet, they are made now, in a second sandbox beside the case's own.
        let sharedQuietRuns = try await lab.quietRuns?.plain(in: .beside, say: lab.say) ?? []
        let began = lab.now
        let before = try await firstSurvey(of: system, in: lab, withData: record.surveysData)
        var survey = SurveyRecord(before: before, plainRuns: sharedQuietRuns)
        survey.seconds = lab.now - began
        addPathsAndRequestsOfSection(to: &survey)
        record.survey = survey
    }

    private func firstSurvey(of system: any SurveyedSystem, in lab: CaseContext, withData: Bool) async throws
        -> LabSurvey
    {
        // An early survey is out of date if the scenario has changed the lab since.
        let hasAlteredLab = scenario.arrange != nil
        if let early = lab.draft.earlyReading, withData, !hasAlteredLab { return early.survey }
        return try await unprovenOnError(cause, notHealthyAtStart) {
            try await system.settledSurvey(withData: withData)
        }
    }

    private func addPathsAndRequestsOfSection(to survey: inout SurveyRecord) {
        var paths = Targets()
        for block in plan.section.steps.flatMap(\.blocks) { paths.addPaths(in: block.script, on: nil) }
        survey.named = paths
        for request in plan.section.requests {
            // A quiet run repeats only simple GET requests. Any other request may depend on earlier steps of the
            // section.
            let canRunAlone = request.alone != nil
            if canRunAlone {
                survey.plainRequests.append(request.place)
            } else {
                survey.otherRequests.append(request.place)
            }
        }
    }
}

/// Starts the clients, waits until each store has accepted a write, and records crash loops that already exist.
package struct StartClients: Phase {
    package let cause = Verdict.Cause.start

    package init() {}

    package func run(in lab: CaseContext, _ record: inout CaseRecord) async throws {
        let system = lab.system.surveyed
        async let reading = system?.services(since: lab.now - [Service].memory, in: lab.evidence.journal)
        let complaint = record.isDrill ? notHealthyAtStart : "the base's lab was not healthy at the start"
        try await unprovenOnError(cause, complaint) { try await lab.clients.begin() }
        guard let services = try await reading else { return }
        record.crashes.restless = services.restless
        record.survey?.services = ServicesRecord(before: services.compactMap(\.status))
    }
}

/// Starts the clients, checks that the lab is healthy, and takes the case's backup while they write.
struct Steady: Phase {
    let cause = Verdict.Cause.start
    let scenario: Scenario

    func run(in lab: CaseContext, _ record: inout CaseRecord) async throws {
        // To save time, the probes run while the clients start, unless they may need the clients' writes.
        let runProbes = scenario.steady
        async let earlyProbes = mayProbeWhileClientsStart ? runProbes() : nil
        try await StartClients().run(in: lab, &record)
        let began = lab.now
        // An error of the probes is thrown only below, where it makes the case unproven.
        let earlyResult: Result<[String: String]?, any Error>
        do { earlyResult = .success(try await earlyProbes) } catch { earlyResult = .failure(error) }
        try await unprovenOnError(cause, notHealthyAtStart) {
            try await letClientsWrite(since: began, in: lab)
            let earlyOutput = try earlyResult.get()
            let probeOutput = if let earlyOutput { earlyOutput } else { try await runProbes() }
            if let backup = scenario.backup { try await take(backup, in: lab, &record) }
            try lab.mark(.steady(.init(seen: probeOutput, seconds: lab.now)))
        }
    }

    private var mayProbeWhileClientsStart: Bool {
        // Probes that are written in Swift may need the clients' writes. Those of a manifest do not.
        let areProbesFromManifest = scenario.rules != nil
        let timeForClientsToWrite = scenario.history
        return areProbesFromManifest && timeForClientsToWrite == .zero
    }

    private func letClientsWrite(since began: Double, in lab: CaseContext) async throws {
        guard scenario.history > .zero else { return }
        lab.say("clients write for \(scenario.history.inWords) before anything happens")
        try await Task.sleep(for: scenario.history)
        // Without an acknowledged write, the drill could not notice a loss.
        try await lab.clients.awaitAcknowledgedWrites(since: began)
    }

    private func take(_ backup: Scenario.Backup, in lab: CaseContext, _ record: inout CaseRecord) async throws
    {
        lab.say("taking a backup while clients write")
        record.backedUp = lab.now
        record.ledger.backupInterval = backup.productionInterval?.seconds
        do { try await backup.take() } catch let error as JobNeverRuns {
            throw Objection.failed(.backup, "\(error)")
        }
        await lab.trace(\.afterBackup, &record)
        try await lab.clients.awaitAcknowledgedWrites(since: lab.now)
    }
}
