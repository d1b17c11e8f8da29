import Evidence
import Judges
import Synchronization

/// Runs a lab's probes repeatedly in the background, from the fault until the lab is healthy, to measure outages.
final class Probing: Sendable {
    private let task = Mutex<Task<[ProbeFailure], Never>?>(nil)
    private let isFaultConfirmed = Atomic(false)

    func start(in lab: CaseLab, judging judged: Set<String> = []) {
        guard let system = lab.system as? any ProbedSystem else { return }
        let slowdown = Double(lab.slowdown)
        isFaultConfirmed.store(false, ordering: .relaxed)
        let monitor = ProbeMonitor(
            probes: system.probes, now: { lab.now }, pauses: slowdown...20 * slowdown,
            isFaultConfirmed: { self.isFaultConfirmed.load(ordering: .relaxed) }, judged: judged)
        task.withLock { $0 = $0 ?? Task { await monitor.failures() } }
    }

    func faultIsConfirmed() { isFaultConfirmed.store(true, ordering: .relaxed) }

    /// Stops the probes, and records for how long each of them has failed.
    func stop(in lab: CaseLab, _ record: inout CaseRecord) async {
        guard let task = task.withLock({ $0.take() }) else { return }
        task.cancel()
        let failures = await task.value.map { failure in
            ProbeFailure(
                probe: failure.probe, from: failure.from, to: failure.to, seen: record.shown(failure.seen))
        }
        for failure in failures { _ = try? lab.mark(failure.entry) }
        guard !failures.isEmpty else { return }
        // For an applied change, the verdict judges the longest outage of each probe that checks a page or a port.
        let judged = failures.filter { record.change?.clientProbes?.contains($0.probe) == true }
        let longestFirst = judged.sorted { $0.seconds > $1.seconds }.map { ($0.probe, $0.from...$0.to) }
        record.change?.outages = Dictionary(longestFirst) { longest, _ in longest }
        let totalSeconds = Dictionary(failures.map { ($0.probe, $0.seconds) }, uniquingKeysWith: +)
        record.draft.probeFailedSeconds = totalSeconds.mapValues { seconds in (seconds * 10).rounded() / 10 }
    }
}
