import Boundary
import Machines

/// Ends a wait for a healthy lab early, once a service is certain to stay broken.
///
/// An app may crash only because its database is still starting. So a crash counts only if all other services have been
/// running for some time.
package struct HopeWatch: Sendable {
    /// A service that has died this many times is in a crash loop.
    private static let deathsOfALoop = 3

    private let system: any ProbedSystem
    /// The names of the services that kept dying before the change.
    private let ignored: Set<String>
    /// For how many seconds all other services must have been running before a crashed service counts as broken.
    private let calmSeconds: Double
    /// The names of the units that ran before the change.
    ///
    /// If such a unit has crashed and systemd no longer restarts it, the unit stays broken.
    private let neededUnits: Set<String>
    /// Crashes also count if they happened up to this many seconds before the wait began.
    private let earlierSeconds: Double

    package init(
        of system: any ProbedSystem, ignoring ignored: Set<String>, calmSeconds: Double = 30,
        neededUnits: Set<String> = [], earlierSeconds: Double = 0
    ) {
        self.system = system
        self.ignored = ignored
        self.calmSeconds = calmSeconds * Double(system.sandbox.provider.slowdown)
        self.neededUnits = neededUnits
        self.earlierSeconds = earlierSeconds
    }

    /// Runs a wait, and watches the services meanwhile.
    ///
    /// - Throws: The error of the wait, or `Hopeless` with the services that stay broken.
    package func during<Value: Sendable>(_ wait: @escaping @Sendable () async throws -> Value) async throws
        -> Value
    {
        try await withThrowingTaskGroup(of: Value.self) { group in
            group.addTask { try await wait() }
            group.addTask { throw try await firstCertainFailure() }
            defer { group.cancelAll() }
            guard let value = try await group.next() else { throw CancellationError() }
            return value
        }
    }

    private func firstCertainFailure() async throws -> Hopeless {
        let began = ContinuousClock.now
        var earlier: [Service] = []
        while true {
            try await Task.sleep(for: .seconds(5) * system.sandbox.provider.slowdown)
            let seconds = earlierSeconds + began.duration(to: .now).seconds
            let all = (try? await system.services(since: seconds, onlyDeaths: false)) ?? []
            let services = all.filter { !ignored.contains($0.name) }
            let broken = Self.broken(
                among: services, after: earlier, calmSeconds: calmSeconds, needed: neededUnits)
            if !broken.isEmpty {
                return Hopeless("this stays broken: \(broken.map(\.withLastDeath).inWords)")
            }
            earlier = services
        }
    }

    /// Returns the services that stay broken, judged by two readings of the lab: `earlier`, and then `services`.
    ///
    /// Such a service keeps crashing, or it is in `needed` and is no longer restarted. The result is empty while any other
    /// service is still starting, because a crashed service may only be waiting for that one.
    static func broken(
        among services: [Service], after earlier: [Service], calmSeconds: Double, needed: Set<String>
    )
        -> [Service]
    {
        let suspects = services.filter { service in
            guard let death = service.death,
                let before = earlier.first(where: { $0.name == service.name })?.death
            else { return false }
            let hasDiedAgain = death.count >= deathsOfALoop && death.id != before.id
            let isGivenUp = service.uptime == nil && !service.isRestarting && death == before
            return hasDiedAgain || isGivenUp && needed.contains(service.name)
        }
        let others = earlier.filter { service in !suspects.contains { $0.name == service.name } }
        // A service that is not running counts as still starting only if it is being started and has never crashed.
        let isCalm = others.allSatisfy { service in
            service.uptime.map { $0 >= calmSeconds } ?? (!service.isRestarting || service.death != nil)
        }
        return isCalm ? suspects : []
    }
}
