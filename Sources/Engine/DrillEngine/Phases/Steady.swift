import Boundary
import DrillLab
import DrillManifest
package import Evidence
import FaultsAndProbes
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
        let system = lab.system
        let began = lab.now
        let before = try await firstSurvey(of: system, in: lab, withData: record.surveysData)
        var survey = SurveyRecord(before: before, plainRuns: [])
        survey.seconds = lab.now - began
        addPathsAndRequestsOfSection(to: &survey)
        record.survey = survey
        if !record.surveysData {
            record.dataBeforeRealBackup = try await firstSurvey(of: system, in: lab, withData: true)
        }
    }

    private func firstSurvey(of system: any RunningLab, in lab: CaseContext, withData: Bool) async throws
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
        let system = lab.system
        async let reading = system.services(since: lab.now - [Service].memory, in: lab.evidence.journal)
        let complaint = record.isDrill ? notHealthyAtStart : "the base's lab was not healthy at the start"
        try await unprovenOnError(cause, complaint) { try await lab.clients.begin() }
        let services = try await reading
        record.crashes.restless = services.restless
        record.survey?.services = ServicesRecord(before: services.compactMap(\.status))
    }
}

/// Starts the clients, checks that the lab is healthy, and takes the case's backup while they write.
struct Steady: Phase {
    let cause = Verdict.Cause.start
    let scenario: Scenario

    func run(in lab: CaseContext, _ record: inout CaseRecord) async throws {
        // A later wait for the other labs would add to the writes that a restore loses. A person may take hours.
        if !record.section.isByHand { try await lab.host.announceRecovery() }
        // To save time, the probes run while the clients start.
        let runProbes = scenario.steady
        async let probes = runProbes()
        try await StartClients().run(in: lab, &record)
        // An error of the probes is thrown only below, where it makes the case unproven.
        let result: Result<[String: String], any Error>
        do { result = .success(try await probes) } catch { result = .failure(error) }
        try await unprovenOnError(cause, notHealthyAtStart) {
            let seen = try result.get()
            if let backup = scenario.backup { try await take(backup, in: lab, &record) }
            try lab.mark(.steady(.init(seen: seen, seconds: lab.now)))
        }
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
