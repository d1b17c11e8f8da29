import Boundary
import DrillLab
import DrillManifest
import Evidence
import Foundation
import Machines
import Provisioning

/// Checks a restored sandbox before a fault is injected: its isolation, and the software versions in it.
struct Inspection: Sendable {
    /// The software versions on the lab's machines, compared with those that `parity.yml` declares.
    struct Parity: Codable, Sendable {
        let observations: [ParityObservation]
        /// The components that differ from production.
        let substitutions: [Substitution]
        var taken = Timestamp.now

        var isRecent: Bool { (0...900).contains(Timestamp.now.seconds(since: taken)) }

        /// The version that was found on the machines, for each component's name.
        var versions: [String: String] {
            var versions: [String: String] = [:]
            for observation in observations where versions[observation.component] == nil {
                versions[observation.component] = observation.seen
            }
            return versions
        }

        /// Describes the differences from `parity.yml`; nil if there are none.
        var drift: String? {
            let differing = observations.filter { $0.comparison == .drift }
            guard !differing.isEmpty else { return nil }
            let descriptions = differing.map { drift in
                "\(drift.component) is declared \(drift.expected ?? "absent"), seen \(drift.seen ?? "nothing")"
            }
            return "the lab is not as parity.yml declares: \(descriptions.joined(separator: "; "))"
        }
    }

    let profile: Profile
    let system: any RunningLab
    /// The results of an earlier proof of the same sandbox.
    var knownIsolation: [BoundaryCheck]?
    private var sandbox: Sandbox { system.sandbox }

    /// Checks that production cannot be reached from the sandbox, its machines or the operator's side.
    ///
    /// - Parameter keep: Records the checks before they are judged, because a failed check is evidence too.
    /// - Throws: ``DrillError`` that names each failed check. No fault is injected then.
    func proveIsolation(keep: ([BoundaryCheck]) throws -> Void) async throws {
        let checks = if let knownIsolation { knownIsolation } else { try await isolationChecks() }
        try keep(checks)
        try IsolationPolicy().admit(checks)
    }

    private func isolationChecks() async throws -> [BoundaryCheck] {
        async let machineChecks = sandbox.proveMachines()
        let proof = try await BoundaryProof.prove(
            sandbox.namespace, operator: system.operatorRoot(isDrilled: false), prod: profile.production())
        return try await (proof.checks + machineChecks).map { result in
            BoundaryCheck(check: result.check, ok: result.ok, seen: result.seen, seconds: result.seconds)
        }
    }

    /// Returns the software versions of a checkpoint, from the cache if possible.
    func cachedOrObserved(for fixture: DrillFixture) async throws -> Parity {
        let key = try cacheKey(of: fixture.checkpoint)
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

    private func cacheKey(of checkpoint: Checkpoint) throws -> CacheKey {
        var key = CacheKey()
        try key.add("checkpoint", file: checkpoint.entry.manifest)
        try key.add("declared", file: "\(profile.folder)/parity.yml")
        key.add("stand-ins", string: "\(profile.standIns.map(\.component))")
        try profile.addSurveyInputs(to: &key, withBackupOf: nil)
        key.add("engine", string: PackageVersion.number)
        // The host's kernel is part of the key, because containers run on it.
        key.add("kernel", string: HostFiles.text("/proc/version") ?? "")
        return key
    }

    /// Returns the software versions that the machines really have, and the lab's stand-ins.
    func observe() async throws -> Parity {
        let manifest = try ParityManifest(
            contentsOf: "\(profile.folder)/parity.yml", architecture: Architecture.host.kernelName)
        let observations = sandbox.machines.isEmpty ? [] : try await observeAll(manifest.components)
        let allComponents = manifest.components + builtInStandIns(missingFrom: manifest)
        return Parity(observations: observations, substitutions: allComponents.substitutions)
    }

    private func builtInStandIns(missingFrom manifest: ParityManifest) -> [ParityManifest.Component] {
        profile.standIns.filter { standIn in manifest.component(standIn.component) == nil }
    }

    private func observeAll(_ components: [ParityManifest.Component]) async throws -> [ParityObservation] {
        // Emulated machines are slow. Under many commands at once, a cluster's nodes may mistake each other for dead.
        let mayBeEmulated = sandbox.provider.slowdown > 1
        if mayBeEmulated { return try await observeOneByOne(components) }
        return try await observeConcurrentlyAndRecheck(components)
    }

    private func observeOneByOne(_ components: [ParityManifest.Component]) async throws -> [ParityObservation]
    {
        var observations: [ParityObservation] = []
        for component in components { observations.append(try await observe(component)) }
        return observations
    }

    /// Reads the versions of all components at the same time, and then reads each unexpected version again, alone.
    ///
    /// A command that runs together with others may time out, which looks like a wrong version.
    private func observeConcurrentlyAndRecheck(_ components: [ParityManifest.Component]) async throws
        -> [ParityObservation]
    {
        let firstResults = try await observeConcurrently(components)
        var observations: [ParityObservation] = []
        for (index, component) in components.enumerated() {
            if let result = firstResults[index], result.comparison != .drift {
                observations.append(result)
            } else {
                observations.append(try await observe(component))
            }
        }
        return observations
    }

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

    private func observe(_ component: ParityManifest.Component) async throws -> ParityObservation {
        let observedVersion = try await readVersion(of: component)
        return ParityObservation(
            component: component.component, prod: component.prod, expected: component.here?.version,
            observed: observedVersion)
    }

    /// Runs the version command of a component on each machine that has the component.
    ///
    /// - Returns: The version, or `1.2 / 1.3` if the machines disagree.
    ///   Empty if the component has no version command. Nil if the lab does not have the component.
    private func readVersion(of component: ParityManifest.Component) async throws -> String? {
        guard let componentInLab = component.here else { return nil }
        guard let command = componentInLab.observe else { return "" }
        let machineNames = componentInLab.on ?? sandbox.plan.machines.map(\.name)
        let versions = try await answers(to: command, on: machineNames)
        return versions.sorted().joined(separator: " / ")
    }

    /// Runs a shell command on several machines at the same time, and returns their outputs without duplicates.
    ///
    /// If the command fails on a machine, a text such as `web: exit 1` takes the place of that machine's output.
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
