import Boundary
import Evidence
import Judges

/// Watches the units and containers that have died since the fault or the change.
struct WatchCrashes: Phase {
    let cause = Verdict.Cause.health
    /// True for an applied change: services that it has started are watched too, and older crash loops are ignored.
    var watchesNew = false

    func run(in lab: CaseLab, _ record: inout CaseRecord) async throws {
        guard let system = lab.system as? any ProbedSystem, let injected = record.injected else { return }
        let loopingBefore = record.crashes.restless
        let isWithheld = record.withholdsOutput
        let watch = CrashWatch(
            services: {
                let services = try await system.services(
                    since: injected, in: lab.evidence.journal, onlyDeaths: !watchesNew)
                guard watchesNew else { return services }
                return services.filter { service in !loopingBefore.contains(service.name) }
            },
            isNew: { service in watchesNew && (service.uptime ?? .infinity) < lab.now - injected },
            say: { line in lab.say(isWithheld ? "watching what was restarted" : line) })
        let outcome = try await watch.run()
        record.crashes.dying = outcome.dying.filter { !loopingBefore.contains($0.name) }.map(\.withLastDeath)
        record.crashes.stillDying = outcome.dying.filter { loopingBefore.contains($0.name) }.map(
            \.withLastDeath)
        record.crashes.down = outcome.down.map(\.withLastDeath)
        record.crashes.didWait = outcome.didWait
        record.crashes.mustBeginCalm = system.mustBeginCalm
    }
}

/// Checks that the lab stays healthy: no service keeps dying, and the probes succeed again.
struct StayHealthy: Phase {
    let cause = Verdict.Cause.health

    func run(in lab: CaseLab, _ record: inout CaseRecord) async throws {
        guard let system = lab.system as? any ProbedSystem, record.injected != nil else { return }
        // The probes and the crash watch run at the same time, which saves time in a stable lab.
        async let probesSucceed = system.isStillHealthy()
        try await lab.run([WatchCrashes()], filling: &record)
        // The probes must run again if they have failed, or if time has passed while services were watched.
        guard await !probesSucceed || record.crashes.didWait else { return }
        let began = lab.now
        let complaint = "the lab did not stay healthy"
        do {
            // A probe may fail once in a healthy lab, for example when a job's pod is just starting.
            _ = try await lab.system.becomesHealthy(within: .seconds(15) * lab.slowdown)
        } catch let error where error is WaitError || error is Unhealthy {
            throw Objection.failed(
                cause, "\(complaint): \(error)", withoutOutput: Explanation([complaint]),
                after: lab.wait(since: began))
        }
        if await !probesSucceed {
            record.draft.note("A probe failed once more after the recovery, and then succeeded again.")
        }
    }
}
