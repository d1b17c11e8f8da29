import DrillLab
import Evidence
package import Judges
import Synchronization

/// Runs a lab's probes repeatedly in the background, from the fault until the lab is healthy, to measure outages.
package final class Probing: Sendable {
    private let task = Mutex<Task<[ProbeFailure], Never>?>(nil)
    private let isFaultConfirmed = Atomic(false)

    /// Starts the probes in the background, unless they are already running.
    ///
    /// - Parameter judged: The names of the probes that can fail the case. Their outages are measured exactly.
    package func start(in lab: CaseContext, judging judged: Set<String> = []) {
        let system = lab.system
        let shortestPause = Double(lab.slowdown)
        isFaultConfirmed.store(false, ordering: .relaxed)
        let monitor = ProbeMonitor(
            probes: system.probes, now: { lab.now }, pauses: shortestPause...(20 * shortestPause),
            isFaultConfirmed: { self.isFaultConfirmed.load(ordering: .relaxed) }, judged: judged)
        task.withLock { task in
            if task == nil { task = Task { await monitor.failures() } }
        }
    }

    func faultIsConfirmed() { isFaultConfirmed.store(true, ordering: .relaxed) }

    /// Stops the probes, and records for how long each of them has failed.
    package func stop(in lab: CaseContext, _ record: inout CaseRecord) async {
        guard let task = task.withLock({ $0.take() }) else { return }
        task.cancel()
        let failures = await task.value.map { failure in
            ProbeFailure(
                probe: failure.probe, from: failure.from, to: failure.to, seen: record.shown(failure.seen))
        }
        for failure in failures { _ = try? lab.mark(failure.entry) }
        guard !failures.isEmpty else { return }
        // A change is judged by the longest outage of each probe that checks a page or a port.
        let clientProbes = record.change?.clientProbes ?? []
        record.change?.outages = Self.longestOutages(of: clientProbes, in: failures)
        record.draft.probeFailedSeconds = Self.totalSecondsByProbe(failures)
        if let confirmed = record.confirmed, let waited = record.draft.waitedSeconds {
            let wait = confirmed...confirmed + waited
            record.draft.probeOutageSeconds = Self.totalSecondsByProbe(failures, without: wait)
        }
    }

    private static func longestOutages(of probes: Set<String>, in failures: [ProbeFailure]) -> [String:
        ClosedRange<Double>]
    {
        let longestFirst = failures.filter { probes.contains($0.probe) }.sorted { $0.seconds > $1.seconds }
        return Dictionary(longestFirst.map { ($0.probe, $0.from...$0.to) }) { longest, _ in longest }
    }

    private static func totalSecondsByProbe(
        _ failures: [ProbeFailure], without wait: ClosedRange<Double>? = nil
    ) -> [String: Double] {
        let totals = Dictionary(failures.map { ($0.probe, $0.seconds(outside: wait)) }, uniquingKeysWith: +)
        return totals.mapValues { seconds in (seconds * 10).rounded() / 10 }
    }
}
