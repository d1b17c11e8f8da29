import Boundary
import DrillLab
import Evidence
import Foundation
import Judges
import Ledger
import Machines
import Surveys

/// Measures the outages that the base has if the services which a change has replaced are only restarted.
///
/// A chart may recreate its pod, and ask for its readiness only after half a minute. No change of it can be faster.
struct TryPlainRestart: Phase {
    let cause = Verdict.Cause.outage

    func run(in lab: CaseContext, _ record: inout CaseRecord) async throws {
        guard let base = lab.quietRuns?.maker, let change = record.change,
            let survey = record.survey, let after = survey.readings.first?.after
        else { return }
        let restart = PlainRestart(from: survey.before, to: after, usersOfImages: change.usersOfImages ?? [])
        guard !restart.commands.isEmpty else { return }
        lab.say("restarting the same services in the base, to see how long that takes")
        do {
            let pauses = record.ledger.pauses
            let sandbox = try await base.restore(in: lab.placeOfNextSandbox)
            record.change?.plainRestartSeconds = try await ScratchSandbox.with(sandbox, of: base.profile) {
                try await Self.outages(
                    of: restart, in: $0.system, probes: change.clientProbes ?? [], pauses: pauses)
            }
        } catch  where !Task.isCancelled && !OpenSandboxes.areClosing {
            record.note(quoting: "A plain restart could not be tried in the base: \(error).")
        }
    }

    /// Returns the longest outage of each store and of each of these probes.
    ///
    /// - Parameter pauses: How much longer the client of each store pauses in a slow lab.
    private static func outages(
        of restart: PlainRestart, in system: any RunningLab, probes: Set<String>, pauses: [String: Double]
    ) async throws -> [String: Double] {
        let timeout = Duration.seconds(600)
        _ = try await system.becomesHealthy(within: timeout)
        let epoch = Monotonic.nanoseconds
        let now: @Sendable () -> Double = { Double(Monotonic.nanoseconds - epoch) / 1e9 }
        let journal = URL(filePath: system.sandbox.log("plain-restart"))
        let clients = try LedgerClients(
            in: system.sandbox, journal: journal, epoch: epoch, stores: system.stores)
        do {
            try await clients.begin()
            let began = now()
            let monitor = ProbeMonitor(
                probes: system.probes.filter { probes.contains($0.name) }, now: now, judged: probes)
            let probing = Task { await monitor.failures() }
            defer { probing.cancel() }
            try await system.perform(restart)
            _ = try await system.becomesHealthy(within: timeout)
            try await clients.awaitAcknowledgedWrites(since: now())
            try await clients.end()
            probing.cancel()
            let ofProbes = await probing.value.map { ($0.probe, $0.seconds) }
            let ofStores = try LedgerJournal(contentsOf: journal.path).accounts(since: began).map {
                ($0.store, max(0, ($0.longestGap ?? 0) - pauses[$0.store, default: 0]))
            }
            return Dictionary(probes.map { ($0, 0) } + ofProbes + ofStores, uniquingKeysWith: max)
        } catch {
            await clients.abandon()
            throw error
        }
    }
}

/// Gives the base new pods too, to learn which files a program rewrites whenever it is stopped or started.
struct TryReplacingPods: Phase {
    let cause = Verdict.Cause.survey

    func run(in lab: CaseContext, _ record: inout CaseRecord) async throws {
        guard let base = lab.quietRuns?.maker, let change = record.change, let rules = record.rules,
            let survey = record.survey, survey.hasRewrittenFileOfPod(by: rules),
            !Ruling.hasFailedEarly(record)
        else { return }
        let restart = PlainRestart(
            from: survey.before, to: survey.readings[0].after, usersOfImages: change.usersOfImages ?? [],
            renewed: change.renewed ?? [])
        guard restart.commands.contains(where: { $0.machine == nil }) else { return }
        lab.say("replacing the same pods in the base, to see which files that rewrites")
        do {
            let churn = try await ScratchSandbox.with(
                base.restore(in: lab.placeOfNextSandbox), of: base.profile
            ) {
                let before = try await $0.survey()
                try await $0.system.perform(restart)
                _ = try await $0.system.becomesHealthy(within: .seconds(600))
                return Churn(from: before, to: try await $0.survey(after: before))
            }
            var run = QuietRun(.newPods, churn: churn)
            run.id = "of this case"
            record.survey?.readings[0].quietRuns.append(run)
        } catch  where !Task.isCancelled && !OpenSandboxes.areClosing {
            record.note(quoting: "New pods could not be tried in the base: \(error).")
        }
    }
}
