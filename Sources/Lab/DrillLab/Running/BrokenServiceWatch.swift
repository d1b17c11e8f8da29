import Boundary
import Machines
import Provisioning

/// Ends a wait for a healthy lab early, once a service is certain to stay broken.
///
/// An app may crash only because its database is still starting. So a crash counts only if all other services have been
/// running for some time.
package struct BrokenServiceWatch: Sendable {
    private static let deathsOfALoop = 3

    private let system: any RunningLab
    /// The names of the services that kept dying before the change.
    private let ignored: Set<String>
    /// How many seconds all other services must have run before a crashing service counts as broken.
    private let calmSeconds: Double
    /// The names of the units that ran before the change.
    ///
    /// If such a unit has crashed and systemd no longer restarts it, the unit stays broken.
    private let neededUnits: Set<String>
    /// Crashes also count if they happened up to this many seconds before the wait began.
    private let earlierSeconds: Double

    package init(
        of system: any RunningLab, ignoring ignored: Set<String>, calmSeconds: Double = 30,
        neededUnits: Set<String> = [], earlierSeconds: Double = 0
    ) {
        self.system = system
        self.ignored = ignored
        self.calmSeconds = calmSeconds * Double(system.sandbox.provider.slowdown)
        self.neededUnits = neededUnits
        self.earlierSeconds = earlierSeconds
    }

    /// Runs `wait` and returns its result, but cancels it as soon as a service is certain to stay broken.
    ///
    /// - Throws: The error of the wait, or `Hopeless` with the services that stay broken.
    package func during<Value: Sendable>(_ wait: @escaping @Sendable () async throws -> Value) async throws
        -> Value
    {
        try await withThrowingTaskGroup(of: Value.self) { group in
            group.addTask { try await wait() }
            group.addTask {
                let failure = try await firstCertainFailure()
                throw failure
            }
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
            let services = await watchedServices(sinceWaitBegan: began)
            let broken = Self.broken(
                among: services, after: earlier, calmSeconds: calmSeconds, needed: neededUnits)
            if !broken.isEmpty {
                return Hopeless("this stays broken: \(broken.map(\.withLastDeath).inWords)")
            }
            earlier = services
        }
    }

    /// Reads the services that are not ignored, with their recent crashes; empty if the lab does not answer.
    private func watchedServices(sinceWaitBegan began: ContinuousClock.Instant) async -> [Service] {
        let secondsToLookBack = earlierSeconds + began.duration(to: .now).seconds
        let all = (try? await system.services(since: secondsToLookBack, onlyDeaths: false)) ?? []
        return all.filter { !ignored.contains($0.name) }
    }

    /// Returns the services that stay broken from the reading `earlier` to the reading `services`.
    ///
    /// A service is broken if it keeps crashing. A `needed` service is also broken if it stays down.
    package static func broken(
        among services: [Service], after earlier: [Service], calmSeconds: Double, needed: Set<String>
    )
        -> [Service]
    {
        let suspects = services.filter { service in
            guard let before = earlier.first(where: { $0.name == service.name }) else { return false }
            return keepsCrashing(service, since: before)
                || (needed.contains(service.name) && staysDown(service, since: before))
        }
        let suspectNames = Set(suspects.map(\.name))
        let others = earlier.filter { !suspectNames.contains($0.name) }
        // A service may crash just because another one, such as its database, is still starting.
        let isAnotherStarting = others.contains { isStillStarting($0, calmSeconds: calmSeconds) }
        return isAnotherStarting ? [] : suspects
    }

    private static func keepsCrashing(_ service: Service, since before: Service) -> Bool {
        guard let death = service.death, let earlierDeath = before.death else { return false }
        return death.count >= deathsOfALoop && death.id != earlierDeath.id
    }

    private static func staysDown(_ service: Service, since before: Service) -> Bool {
        guard let death = service.death, death == before.death else { return false }
        return service.uptime == nil && !service.isRestarting
    }

    private static func isStillStarting(_ service: Service, calmSeconds: Double) -> Bool {
        if let uptime = service.uptime { return uptime < calmSeconds }
        return service.isRestarting && service.death == nil
    }
}
