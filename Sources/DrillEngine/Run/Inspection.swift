import Boundary
import DrillManifest
import Evidence
import Foundation
import Machines

/// Checks a restored sandbox before a fault is injected: its isolation, and the software versions in it.
struct Inspection: Sendable {
    /// The software versions on the lab's machines, compared with those that `parity.yml` declares.
    struct Parity: Codable, Sendable {
        /// The expected and the observed version of each component.
        let observations: [ParityObservation]
        /// The components that differ from production.
        let substitutions: [Substitution]
        var taken = Timestamp.now

        /// Whether the versions were read within the last 15 minutes.
        var isRecent: Bool { (0...900).contains(Timestamp.now.seconds(since: taken)) }

        /// The version that was found on the machines, for each component's name.
        var versions: [String: String] {
            var versions: [String: String] = [:]
            for observation in observations where versions[observation.component] == nil {
                versions[observation.component] = observation.observed
            }
            return versions
        }

        /// Describes the differences from `parity.yml`; nil if there are none.
        var drift: String? {
            let differing = observations.filter { $0.comparison == .drift }
            guard !differing.isEmpty else { return nil }
            let descriptions = differing.map { drift in
                "\(drift.component) is declared \(drift.expected ?? "absent"), seen \(drift.observed ?? "nothing")"
            }
            return "the lab is not as parity.yml declares: \(descriptions.joined(separator: "; "))"
        }
    }

    let profile: any Profile
    let system: any SystemUnderTest
    private var sandbox: Sandbox { system.sandbox }

    /// Checks that production cannot be reached from the sandbox, its machines or the operator's side.
    ///
    /// - Parameter keep: Records the checks before they are judged, because a failed check is evidence too.
    /// - Throws: ``DrillError`` that names each failed check. No fault is injected then.
    func proveIsolation(keep: ([BoundaryCheck]) throws -> Void) async throws {
        async let machineChecks = sandbox.proveMachines()
        let proof = try await BoundaryProof.prove(
            sandbox.namespace, operator: system.operatorRoot(isDrilled: false), prod: profile.production())
        let checks = try await (proof.checks + machineChecks).map { result in
            BoundaryCheck(check: result.check, ok: result.ok, seen: result.seen, seconds: result.seconds)
        }
        try keep(checks)
        try IsolationPolicy().admit(checks)
    }

    /// Returns the software versions of a checkpoint, from the cache if possible.
    ///
    /// A result that agrees with `parity.yml` is cached, and is reused for 15 minutes.
    func observe(onceFor fixture: DrillFixture) async throws -> Parity {
        // Only a `SurveyedProfile` can list its inputs for a cache key. Any other profile gets no caching.
        guard let profile = profile as? any SurveyedProfile else { return try await observe() }
        let key = try cacheKey(of: fixture.checkpoint, profile: profile)
        let cache = fixture.environment.cache
        if let data = try? await cache.data(kind: "parity", key: key),
            let cached = try? JSONDecoder().decode(Parity.self, from: data), cached.isRecent
        {
            return cached
        }
        let parity = try await observe()
        if parity.drift == nil {
            try? await cache.store(JSONEncoder().encode(parity), kind: "parity", key: key)
        }
        return parity
    }

    /// Returns a cache key that covers everything on which the observed versions depend.
    private func cacheKey(of checkpoint: Checkpoint, profile: any SurveyedProfile) throws -> CacheKey {
        var key = CacheKey()
        try key.add("checkpoint", file: checkpoint.entry.manifest)
        try key.add("declared", file: "\(profile.folder)/parity.yml")
        try profile.addSurveyInputs(to: &key, withBackupOf: nil)
        key.add("engine", string: PackageVersion.number)
        // The host's kernel is part of the key, because containers run on it.
        key.add("kernel", string: HostFiles.text("/proc/version") ?? "")
        return key
    }

    /// Reads the software versions from the machines, because the playbooks only say what should be installed.
    func observe() async throws -> Parity {
        let manifest = try ParityManifest(
            contentsOf: "\(profile.folder)/parity.yml", architecture: sandbox.plan.architecture.kernelName)
        let observations = try await observeAll(sandbox.machines.isEmpty ? [] : manifest.components)
        let builtInStandIns = (profile as? any StandInProfile)?.builtInStandIns ?? []
        let undeclaredStandIns = builtInStandIns.filter { manifest.component($0.component) == nil }
        let components = manifest.components + undeclaredStandIns
        return Parity(observations: observations, substitutions: components.substitutions)
    }

    /// Reads the version of each component from the machines, and returns the results in the order of `components`.
    private func observeAll(_ components: [ParityManifest.Component]) async throws -> [ParityObservation] {
        // Many commands at once can overload emulated machines, so that the nodes of a cluster seem dead to each other.
        // On such machines, nothing runs at the same time, and the loop below runs one command after the other.
        let mayBeEmulated = sandbox.provider.slowdown > 1
        let concurrentResults = try await observeConcurrently(mayBeEmulated ? [] : components)
        var observations: [ParityObservation] = []
        for (index, component) in components.enumerated() {
            // A command that ran together with others may have timed out, which looks like a wrong version. So if its result
            // differs from `parity.yml`, the command is run again alone.
            if let result = concurrentResults[index], result.comparison != .drift {
                observations.append(result)
            } else {
                observations.append(try await observe(component))
            }
        }
        return observations
    }

    /// Reads the versions of all components at the same time, and returns each result under the index of its component.
    private func observeConcurrently(_ components: [ParityManifest.Component]) async throws
        -> [Int: ParityObservation]
    {
        try await withThrowingTaskGroup(of: (Int, ParityObservation).self) { group in
            for (index, component) in components.enumerated() {
                group.addTask { (index, try await observe(component)) }
            }
            var results: [Int: ParityObservation] = [:]
            for try await (index, observation) in group { results[index] = observation }
            return results
        }
    }

    /// Runs the version command of one component on each machine that has the component.
    ///
    /// If the machines give different answers, the result lists all of them, as in `1.2 / 1.3`.
    private func observe(_ component: ParityManifest.Component) async throws -> ParityObservation {
        // `here` describes the component in the lab. There is nothing to run if the lab lacks the component (the version
        // is then nil), or if `parity.yml` gives no command for it (the version is then empty).
        guard let here = component.here, let command = here.observe else {
            return ParityObservation(
                component: component.component, prod: component.prod, expected: component.here?.version,
                observed: component.here == nil ? nil : "")
        }
        let versions = try await answers(to: command, on: here.on ?? sandbox.plan.machines.map(\.name))
        return ParityObservation(
            component: component.component, prod: component.prod, expected: here.version,
            observed: versions.sorted().joined(separator: " / "))
    }

    /// Runs a shell command on several machines at the same time, and returns their outputs without duplicates.
    private func answers(to command: String, on machineNames: [String]) async throws -> Set<String> {
        try await withThrowingTaskGroup(of: String.self) { group in
            for name in machineNames {
                let machine = try sandbox.machine(name)
                group.addTask {
                    let answer = try await machine.run(
                        ["sh", "-c", command], input: nil, deadline: .seconds(60) * sandbox.provider.slowdown)
                    guard answer.exit == 0 else { return "\(name): exit \(answer.exit)" }
                    return answer.stdout.trimmingCharacters(in: .whitespacesAndNewlines)
                }
            }
            var answers: Set<String> = []
            for try await answer in group { answers.insert(answer) }
            return answers
        }
    }
}

extension Profile {
    /// Reads the profile's `parity.yml`, and throws an error if the file has a mistake.
    package func checkParityManifest() throws { _ = try ParityManifest(contentsOf: "\(folder)/parity.yml") }
}

extension [ParityManifest.Component] {
    /// The components that differ from production, in the form in which a verdict lists them.
    fileprivate var substitutions: [Substitution] {
        filter { $0.kind != .same }.map { declared in
            Substitution(
                component: declared.component, standIn: declared.standIn,
                reason: declared.reason ?? "not stated",
                cannotShow: declared.cannotShow ?? [])
        }
    }
}
