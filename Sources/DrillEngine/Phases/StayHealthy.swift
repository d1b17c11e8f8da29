import Boundary
import Evidence
import Judges

/// Watches the units and containers that have died since the fault or the change.
struct WatchCrashes: Phase {
    let cause = Verdict.Cause.health
    /// For a change: whether all that has started since is watched, and nothing that kept dying before it.
    var watchesNew = false

    func run(in lab: CaseLab, _ record: inout CaseRecord) async throws {
        guard let system = lab.system as? any ProbedSystem, let injected = record.injected else { return }
        let restless = record.crashes.restless
        let isWithheld = record.withholdsOutput
        let finding = try await CrashWatch(
            services: {
                try await system.services(since: injected, in: lab.evidence.journal, onlyDeaths: !watchesNew)
                    .filter { !watchesNew || !restless.contains($0.name) }
            }, isNew: { watchesNew && ($0.uptime ?? .infinity) < lab.now - injected },
            say: { lab.say(isWithheld ? "watching what was restarted" : $0) }
        ).run()
        record.crashes.dying = finding.dying.filter { !restless.contains($0.name) }.map(\.withLastDeath)
        record.crashes.stillDying = finding.dying.filter { restless.contains($0.name) }.map(\.withLastDeath)
        record.crashes.down = finding.down.map(\.withLastDeath)
        record.crashes.didWait = finding.didWait
        record.crashes.mustBeginCalm = system.mustBeginCalm
    }
}

/// Checks that the lab's health lasts: nothing keeps dying, and the probes hold again.
struct StayHealthy: Phase {
    let cause = Verdict.Cause.health

    func run(in lab: CaseLab, _ record: inout CaseRecord) async throws {
        guard let system = lab.system as? any ProbedSystem, record.injected != nil else { return }
        // Side by side, so that a calm lab pays for only one of the two.
        async let holds = system.isStillHealthy()
        try await lab.run([WatchCrashes()], filling: &record)
        guard await !holds || record.crashes.didWait else { return }
        let began = lab.now
        let complaint = "the lab did not stay healthy"
        do {
            // A probe may miss once in a healthy lab, as when a job's pod is just starting.
            _ = try await lab.system.becomesHealthy(within: .seconds(15) * lab.slowdown)
        } catch let error where error is WaitError || error is Unhealthy {
            throw Objection.failed(
                cause, "\(complaint): \(error)", withoutOutput: Explanation([complaint]),
                after: lab.wait(since: began))
        }
        if await !holds {
            record.draft.note("A probe failed once more after the recovery, and then succeeded again.")
        }
    }
}
