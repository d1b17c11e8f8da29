import Boundary
import DrillLab
import DrillManifest
package import Evidence
package import Judges
import Provisioning

/// Watches the units and containers that have died or are new since the fault or the change, and records which run.
package struct WatchCrashes: Phase {
    package enum Scope {
        case all, pods, allButPods

        func includes(_ service: Service) -> Bool {
            self == .all || (self == .pods) == (service.status == nil)
        }
    }

    package let cause = Verdict.Cause.health
    /// Whether the services that a change has started are watched too; true only in `drillctl apply`.
    var watchesNew = false
    var scope = Scope.all

    package init(watchesNew: Bool = false, scope: Scope = .all) {
        self.watchesNew = watchesNew
        self.scope = scope
    }

    package func run(in lab: CaseContext, _ record: inout CaseRecord) async throws {
        guard let injected = record.injected else { return }
        let outcome = try await makeWatch(since: injected, in: lab, record).run()
        let namesCrashingBefore = record.crashes.restless
        let newlyCrashing = outcome.dying.filter { service in !namesCrashingBefore.contains(service.name) }
        let stillCrashing = outcome.dying.filter { service in namesCrashingBefore.contains(service.name) }
        record.crashes.dying = newlyCrashing.map(\.withLastDeath)
        record.crashes.stillDying = stillCrashing.map(\.withLastDeath)
        record.crashes.down = outcome.down.map(\.withLastDeath)
        record.crashes.didWait = outcome.didWait
        guard scope != .pods else { return }
        let statuses = await lab.statuses(of: outcome.last, since: injected, record)
        record.survey?.services?.after = statuses
    }

    func makeWatch(since injected: Double, in lab: CaseContext, _ record: CaseRecord) -> CrashWatch {
        let system = lab.system
        let mustHideLabOutput = record.withholdsOutput
        let isAfterChange = watchesNew
        // A change is not to blame for a service that was already crashing before it.
        let namesCrashingBefore = record.crashes.restless
        let ignoredNames = isAfterChange ? namesCrashingBefore : []
        let recorded = record.survey?.services
        return CrashWatch(
            services: {
                let services = try await system.services(since: injected, in: lab.evidence.journal)
                return services.filter { scope.includes($0) && !ignoredNames.contains($0.name) }
            },
            isNew: { service in
                guard let status = service.status else {
                    return isAfterChange && service.uptime.map { $0 < lab.now - injected } == true
                }
                let isLasting = status.isEnabled || status.isContainer
                // A recovery restarts most services. To save time, only those are watched that did not run before.
                let isAdded = isLasting && recorded?.ranBefore(status.label) == false
                return status.wasStarted && (isAfterChange || isAdded)
            },
            say: { line in lab.say(mustHideLabOutput ? "watching what was restarted" : line) })
    }
}

/// Checks that the lab stays healthy: no service keeps dying, and the probes succeed again.
struct StayHealthy: Phase {
    let cause = Verdict.Cause.health

    func run(in lab: CaseContext, _ record: inout CaseRecord) async throws {
        let system = lab.system
        guard record.injected != nil else { return }
        // The probes and the crash watch run at the same time, which saves time in a stable lab.
        async let probesSucceed = system.isStillHealthy()
        try await lab.run([WatchCrashes()], filling: &record)
        let hasProbeFailed = await !probesSucceed
        // The probes must run again if they have failed, or if time has passed while services were watched.
        guard hasProbeFailed || record.crashes.didWait else { return }
        try await requireHealth(of: lab)
        if hasProbeFailed {
            record.draft.note("A probe failed once more after the recovery, and then succeeded again.")
        }
    }

    private func requireHealth(of lab: CaseContext) async throws {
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
    }
}
