import Boundary
package import DrillLab
package import Evidence
import Judges
import Machines
import Provisioning

/// Watches the units and containers that may be in a crash loop.
///
/// Probes can miss such a loop, because they may succeed in the short time between two crashes.
struct CrashWatch: Sendable {
    struct Outcome: Sendable, Equatable {
        /// The services that died while they were watched.
        var dying: [Service] = []
        /// The services that had not been started again when the time was over.
        var down: [Service] = []
        /// Whether the watch had to wait, because some service might have been in a crash loop.
        var didWait = false
        var last: [Service] = []
    }

    /// The longest watch, in seconds.
    static let longest = Service.longestWatch

    /// Reads the services, each with its last crash since the fault or the change.
    let services: @Sendable () async throws -> [Service]
    /// Whether a service has been started by the change; it must then run for 30 s, even if it has never crashed.
    var isNew: @Sendable (Service) -> Bool = { _ in false }
    var say: @Sendable (String) -> Void = { _ in }
    var sleep: @Sendable (Double) async throws -> Void = { try await Task.sleep(for: .seconds($0)) }

    /// Waits until each service that may be in a crash loop has run for long enough, or until one of them crashes.
    ///
    /// Returns at once if there is no such service, and after about ``longest`` seconds at the latest.
    func run() async throws -> Outcome {
        var all = try await services()
        var suspects = all.filter { secondsLeft(for: $0) > 0 }
        guard !suspects.isEmpty else { return Outcome(last: all) }
        say("watching whether these keep running: \(suspects.map(\.name).joined(separator: ", ").brief)")
        let atStart = Dictionary(suspects.map { ($0.name, $0) }) { first, _ in first }
        var waited = 0.0
        while waited < Self.longest, !suspects.isEmpty {
            let pause = min(pauseBeforeNextReading(of: suspects), Self.longest - waited)
            try await sleep(pause)
            let readingBegan = ContinuousClock.now
            all = try await services()
            let watched = all.filter { atStart[$0.name] != nil }
            waited += pause + readingBegan.duration(to: .now).seconds
            let dying = watched.filter { $0.hasCrashed(since: atStart[$0.name]) }
            guard dying.isEmpty else { return Outcome(dying: dying, didWait: true, last: all) }
            suspects = watched.filter { secondsLeft(for: $0) > 0 }
        }
        let down = suspects.filter { $0.isRestarting && $0.death != nil }
        return Outcome(down: down, didWait: true, last: all)
    }

    /// The pause ends just after a crash loop can be ruled out for all suspects, but lasts at most 5 s.
    private func pauseBeforeNextReading(of suspects: [Service]) -> Double {
        let longestSecondsLeft = suspects.map(secondsLeft).max() ?? 0
        return min(longestSecondsLeft + 0.5, 5)
    }

    private func secondsLeft(for service: Service) -> Double {
        let uptime = service.status?.state == .starting ? 0 : service.uptime
        guard isNew(service), let uptime else { return service.secondsUntilTrusted }
        // A program that gives up on its database or its settings mostly does so after a timeout of up to 30 s.
        return max(service.secondsUntilTrusted, 30 - uptime)
    }
}

extension Service {
    fileprivate func hasCrashed(since earlier: Service?) -> Bool {
        guard let death else { return false }
        return death.id != earlier?.death?.id
    }

}

extension RunningLab {
    /// Reads the services, with their crashes since `moment`, which is in seconds since the start of the case.
    ///
    /// A busy machine may not answer, so the reading is retried for a while.
    package func services(since moment: Double, in journal: Journal) async throws -> [Service] {
        do {
            return try await eventually(
                "their states can be read", within: .seconds(45) * sandbox.provider.slowdown,
                every: .seconds(1)
            ) { try await services(since: journal.elapsed.seconds - moment, onlyDeaths: false) }
        } catch let error as WaitError {
            throw DrillEnding.unproven("it is not known whether units and containers keep running: \(error)")
        }
    }
}
