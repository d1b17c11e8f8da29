import Boundary
import Evidence
import Machines

/// Watches the units and containers that may be in a crash loop, since probes can catch a good moment between two deaths.
struct CrashWatch: Sendable {
    /// The result of a watch.
    struct Outcome: Sendable, Equatable {
        /// The services that died while they were watched.
        var dying: [Service] = []
        /// The services that had not been started again when the time was over.
        var down: [Service] = []
        /// Whether anything had to be watched.
        var didWait = false
    }

    /// The longest watch, in seconds.
    static let longest = 60.0

    /// Reads the services, with their deaths since the fault or the change.
    let services: @Sendable () async throws -> [Service]
    /// Whether a service that has not died is watched too; it must then run for half a minute.
    var isNew: @Sendable (Service) -> Bool = { _ in false }
    var say: @Sendable (String) -> Void = { _ in }
    var sleep: @Sendable (Double) async throws -> Void = { try await Task.sleep(for: .seconds($0)) }

    /// Returns at once if all is calm, and otherwise when each suspect has run for long enough or one has died.
    func run() async throws -> Outcome {
        var suspects = try await services().filter { secondsLeft(for: $0) > 0 }
        guard !suspects.isEmpty else { return Outcome() }
        say("watching whether these keep running: \(suspects.map(\.name).joined(separator: ", ").brief)")
        let deaths = Dictionary(suspects.map { ($0.name, $0.death?.id) }) { first, _ in first }
        var waited = 0.0
        while waited < Self.longest, let needed = suspects.map(secondsLeft).max() {
            let pause = min(needed + 0.5, 5, Self.longest - waited)
            try await sleep(pause)
            let began = ContinuousClock.now
            let watched = try await services().filter { deaths[$0.name] != nil }
            waited += pause + began.duration(to: .now).seconds
            let dying = watched.filter { $0.death != nil && $0.death?.id != deaths[$0.name] }
            guard dying.isEmpty else { return Outcome(dying: dying, didWait: true) }
            suspects = watched.filter { secondsLeft(for: $0) > 0 }
        }
        return Outcome(down: suspects.filter(\.isRestarting), didWait: true)
    }

    private func secondsLeft(for service: Service) -> Double {
        max(service.secondsUntilTrusted, isNew(service) ? 30 - (service.uptime ?? 30) : 0)
    }
}

extension Service {
    /// How many more seconds the service must run to rule out a crash loop; it must last over twice as long as before.
    var secondsUntilTrusted: Double {
        guard let death else { return 0 }
        guard let uptime else { return isRestarting ? CrashWatch.longest : 0 }
        return 2 * death.lived + 5 - uptime
    }

    /// Its name with its last death.
    var withLastDeath: String {
        name + (death.map { " (\($0.how) after \($0.lived.asTime); deaths: \($0.count))" } ?? "")
    }
}

extension [Service] {
    /// How many seconds back deaths count for ``restless``.
    package static let memory = 600.0

    /// The names of the services in a crash loop; a loop that already exists is not blamed on a fault or a change.
    package var restless: Set<String> {
        Set(filter { $0.secondsUntilTrusted > 0 && ($0.death?.count ?? 0) > 1 }.map(\.name))
    }
}

extension ProbedSystem {
    /// The services with what has happened to them since a moment of a case; a busy machine is asked again.
    func services(since moment: Double, in journal: Journal, onlyDeaths: Bool = false) async throws
        -> [Service]
    {
        do {
            return try await eventually(
                "their states can be read", within: .seconds(45) * sandbox.provider.slowdown,
                every: .seconds(1)
            ) { try await services(since: journal.elapsed.seconds - moment, onlyDeaths: onlyDeaths) }
        } catch let error as WaitError {
            throw DrillEnding.unproven("it is not known whether units and containers keep running: \(error)")
        }
    }
}
