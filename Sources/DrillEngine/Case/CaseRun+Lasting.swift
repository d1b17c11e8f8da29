import Boundary
import Evidence
import Machines

extension CaseRun {
    /// Checks that the lab's health lasts: nothing keeps dying, and the probes hold again.
    func staysHealthy() async throws {
        guard let system = system as? any ProbedSystem, let injected else { return }
        (stage, course.phase) = ("the lab did not stay healthy", .health)
        let watch = CrashWatch(
            services: { [journal = evidence.journal] in
                try await system.services(since: injected, in: journal)
            },
            say: { [withholdsOutput] in self.say(withholdsOutput ? "watching what was restarted" : $0) })
        // Side by side, so that a calm lab pays for only one of the two.
        async let holds = (try? await system.becomesHealthy(within: .zero)) != nil
        let finding = try await watch.run()
        try judge(finding, mustBeginCalm: system.mustBeginCalm)
        guard await !holds || finding.didWait else { return }
        let began = now
        do {
            // A probe may miss once in a healthy lab, as when a job's pod is just starting.
            _ = try await system.becomesHealthy(within: .seconds(15) * system.sandbox.provider.slowdown)
        } catch let error where error is WaitError || error is Unhealthy {
            host.noteExpiredWait(since: began)
            throw DrillEnding.failed("the lab did not stay healthy: \(error)")
        }
        if await !holds {
            verdict.note("A probe failed once more after the recovery, and then succeeded again.")
        }
    }

    private func judge(_ finding: CrashWatch.Finding, mustBeginCalm: Bool) throws {
        let harmed = finding.dying.filter { !crashingBeforeFault.contains($0.name) }
        guard harmed.isEmpty else {
            throw DrillEnding.failed(
                "the lab did not stay healthy: these keep crashing: \(harmed.map(\.withLastDeath).joined(separator: ", "))"
            )
        }
        for service in finding.dying {
            let words = "\(service.withLastDeath) was already crashing before the fault"
            guard !mustBeginCalm else {
                throw DrillEnding.unproven("the lab was not healthy at the start: \(words)")
            }
            verdict.note("The \(words). With `schema: 2` this case would be unproven.")
        }
        for service in finding.down {
            verdict.note("The \(service.withLastDeath) has not been started again yet.")
        }
    }

    /// Begins to ask the probes now and then.
    func startProbing() {
        guard let system = system as? any ProbedSystem, probing == nil else { return }
        let slowdown = Double(system.sandbox.provider.slowdown)
        let monitor = ProbeMonitor(
            probes: system.probes, now: { [journal = evidence.journal] in journal.elapsed.seconds },
            pauses: slowdown...20 * slowdown)
        probing = Task { await monitor.failures() }
    }

    /// Stops that, and records for how long each probe failed.
    func stopProbing() async {
        guard let task = probing.take() else { return }
        task.cancel()
        let failures = await task.value.map {
            ProbeFailure(probe: $0.probe, from: $0.from, to: $0.to, seen: shown($0.seen))
        }
        for failure in failures { _ = try? mark(failure.entry) }
        guard !failures.isEmpty else { return }
        verdict.probeFailedSeconds = Dictionary(failures.map { ($0.probe, $0.seconds) }, uniquingKeysWith: +)
            .mapValues { ($0 * 10).rounded() / 10 }
    }
}
