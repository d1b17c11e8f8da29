import Boundary
import Machines
package import Provisioning

/// A probe that cannot hold without certain machines.
package protocol MachineProbe: Probe {
    func needs(_ machine: String) -> Bool
}

/// Waits for several probes, and says what keeps them from holding.
package struct HealthCheck: Sendable {
    /// The probes with their names, in the order in which they are awaited.
    package let probes: [(name: String, probe: any Probe)]

    package init(probes: [(name: String, probe: any Probe)]) { self.probes = probes }

    /// The same check for a lab that has just passed it, which does not ask Argo CD for another refresh.
    package var repeated: HealthCheck {
        HealthCheck(probes: probes.map { ($0, ($1 as? ApplicationsHealthy)?.repeated ?? $1) })
    }

    /// Waits until all probes hold, and returns what each of them saw.
    ///
    /// Only one probe is polled at a time, since a lab that is starting needs the cores. With `together`, probes that held
    /// before a later one failed are checked again, since they may have broken meanwhile.
    ///
    /// - Throws: `Unhealthy` with every probe that does not hold when the time is over.
    package func wait(in testbed: Testbed, within timeout: Duration, together: Bool = true) async throws
        -> [String: String]
    {
        guard timeout > .zero else { return try await check(in: testbed) }
        return try await KubernetesConnection.shared(in: testbed) {
            try await poll(in: testbed, until: .now + timeout, together: together)
        }
    }

    private func poll(in testbed: Testbed, until deadline: ContinuousClock.Instant, together: Bool)
        async throws -> [String: String]
    {
        var seen: [String: String] = [:]
        var outdated: Set<String> = []
        repeat {
            for (name, probe) in probes where seen[name] == nil {
                while seen[name] == nil {
                    do {
                        seen[name] = try await probe.check(in: testbed)
                    } catch {
                        try Task.checkCancellation()
                        // End with a full check: it names every problem, and gives a slow probe time to answer.
                        guard .now < deadline, !(error is Hopeless) else {
                            return try await check(in: testbed)
                        }
                        BringUp.noteObstacle("\(name): \(error)")
                        if together { outdated = Set(seen.keys) }
                        try await Task.sleep(for: probe.interval * testbed.slowdown)
                    }
                }
            }
            let again = await Self.results(of: probes.filter { outdated.contains($0.name) }, in: testbed)
            for (name, result) in again { seen[name] = try? result.get() }
            outdated = []
        } while seen.count < probes.count
        return seen
    }

    /// Checks all probes once, side by side.
    ///
    /// - Throws: `Unhealthy` with every probe that does not hold.
    package func check(in testbed: Testbed) async throws -> [String: String] {
        let results = try await KubernetesConnection.shared(in: testbed) {
            await Self.results(of: probes, in: testbed)
        }
        try Task.checkCancellation()
        let problems = probes.compactMap { name, _ -> (String, String)? in
            if case .failure(let error)? = results[name] { (name, "\(name): \(error)") } else { nil }
        }
        guard problems.isEmpty else { throw Unhealthy(problems) }
        return results.compactMapValues { try? $0.get() }
    }

    private static func results(
        of probes: [(name: String, probe: any Probe)], in testbed: Testbed
    ) async -> [String: Result<String, any Error>] {
        await withTaskGroup(of: (String, Result<String, any Error>).self) { group in
            for (name, probe) in probes {
                group.addTask {
                    // Keep the call out of the tuple: with it inside, a release build of Swift 6.3 leaves `name` unset.
                    let result: Result<String, any Error>
                    do { result = .success(try await probe.check(in: testbed)) } catch {
                        result = .failure(error)
                    }
                    return (name, result)
                }
            }
            return await group.reduce(into: [:]) { $0[$1.0] = $1.1 }
        }
    }
}
