import Boundary
import DrillManifest
import Evidence
import Foundation
import Machines

/// The checks of a restored sandbox before anything is broken: whether its isolation holds, and what really runs in it.
struct Inspection: Sendable {
    /// The observations of the guests, compared with the parity manifest.
    struct Parity: Codable, Sendable {
        /// Each component with what was expected and what was seen.
        let observations: [ParityObservation]
        /// The components that differ from production.
        let substitutions: [Substitution]
        var taken = Timestamp.now

        var isRecent: Bool { (0...900).contains(Timestamp.now.seconds(since: taken)) }

        /// The observed versions by component.
        var versions: [String: String] {
            Dictionary(
                observations.compactMap { seen in seen.observed.map { version in (seen.component, version) }
                },
                uniquingKeysWith: { first, _ in first })
        }

        /// Describes the differences from `parity.yml`; nil if there are none.
        var drift: String? {
            let drifts = observations.filter { $0.comparison == .drift }.map { drift in
                "\(drift.component) is declared \(drift.expected ?? "absent"), seen \(drift.observed ?? "nothing")"
            }
            return drifts.isEmpty
                ? nil : "the lab is not as parity.yml declares: \(drifts.joined(separator: "; "))"
        }
    }

    let profile: any Profile
    let system: any SystemUnderTest
    private var sandbox: Sandbox { system.sandbox }

    /// Proves that nothing in the sandbox can reach prod, from its namespace and from the operator's root.
    ///
    /// - Parameter keep: Records the checks before they are judged, because a failed proof is evidence too.
    /// - Throws: ``DrillError`` naming each check that did not hold; nothing is injected then.
    func proveIsolation(keep: ([BoundaryCheck]) throws -> Void) async throws {
        async let ofMachines = sandbox.proveMachines()
        let proof = try await BoundaryProof.prove(
            sandbox.namespace, operator: system.operatorRoot(isDrilled: false), prod: profile.production())
        let checks = try await (proof.checks + ofMachines).map { result in
            BoundaryCheck(check: result.check, ok: result.ok, seen: result.seen, seconds: result.seconds)
        }
        try keep(checks)
        try IsolationPolicy().admit(checks)
    }

    /// Observes the guests of a checkpoint; a result without drift is cached and reused for 15 minutes.
    func observe(onceFor fixture: DrillFixture) async throws -> Parity {
        guard let profile = profile as? any SurveyedProfile else { return try await observe() }
        var key = CacheKey()
        try key.add("checkpoint", file: fixture.checkpoint.entry.manifest)
        try key.add("declared", file: "\(profile.folder)/parity.yml")
        try profile.addSurveyInputs(to: &key, withBackupOf: nil)
        key.add("engine", string: PackageVersion.number)
        // Containers run on the host's kernel.
        key.add("kernel", string: HostFiles.text("/proc/version") ?? "")
        let cache = fixture.environment.cache
        if let data = try? await cache.data(kind: "parity", key: key),
            let known = try? JSONDecoder().decode(Parity.self, from: data), known.isRecent
        {
            return known
        }
        let parity = try await observe()
        if parity.drift == nil {
            try? await cache.store(JSONEncoder().encode(parity), kind: "parity", key: key)
        }
        return parity
    }

    /// Asks the guests themselves what runs in them, because the plays only say what should.
    func observe() async throws -> Parity {
        let manifest = try ParityManifest(
            contentsOf: "\(profile.folder)/parity.yml", architecture: sandbox.plan.architecture.kernelName)
        let present = sandbox.machines.isEmpty ? [] : manifest.components
        // All commands at once can overload emulated machines, so that a cluster on them loses its heartbeats.
        let together = sandbox.provider.slowdown > 1 ? [] : present
        let first = try await withThrowingTaskGroup(of: (Int, ParityObservation).self) { group in
            for (place, component) in together.enumerated() {
                group.addTask { (place, try await observe(component)) }
            }
            return try await group.reduce(into: [Int: ParityObservation]()) { byPlace, result in
                let (place, observation) = result
                byPlace[place] = observation
            }
        }
        var observations: [ParityObservation] = []
        // Only a command that has run alone shows drift: beside the others, it may have hit its own timeout.
        for (place, component) in present.enumerated() {
            if let seen = first[place], seen.comparison != .drift {
                observations.append(seen)
            } else {
                observations.append(try await observe(component))
            }
        }
        let builtIn = ((profile as? any StandInProfile)?.builtInStandIns ?? []).filter { standIn in
            manifest.component(standIn.component) == nil
        }
        return Parity(
            observations: observations, substitutions: (manifest.components + builtIn).substitutions)
    }

    /// Runs one component's command on each machine that has it; different answers are listed side by side.
    private func observe(_ component: ParityManifest.Component) async throws -> ParityObservation {
        guard let here = component.here, let command = here.observe else {
            return ParityObservation(
                component: component.component, prod: component.prod, expected: component.here?.version,
                observed: component.here == nil ? nil : "")
        }
        let seen = try await withThrowingTaskGroup(of: String.self) { group in
            for name in here.on ?? sandbox.plan.machines.map(\.name) {
                let machine = try sandbox.machine(name)
                group.addTask {
                    let answer = try await machine.run(
                        ["sh", "-c", command], input: nil, deadline: .seconds(60) * sandbox.provider.slowdown)
                    return answer.exit == 0
                        ? answer.stdout.trimmingCharacters(in: .whitespacesAndNewlines)
                        : "\(name): exit \(answer.exit)"
                }
            }
            return try await group.reduce(into: Set()) { answers, answer in answers.insert(answer) }
        }
        return ParityObservation(
            component: component.component, prod: component.prod, expected: here.version,
            observed: seen.sorted().joined(separator: " / "))
    }
}

extension Profile {
    /// Reads the profile's `parity.yml`, and throws its first mistake.
    package func checkParityManifest() throws { _ = try ParityManifest(contentsOf: "\(folder)/parity.yml") }
}

extension [ParityManifest.Component] {
    /// Everything that is not the same as in prod, as verdicts declare it.
    fileprivate var substitutions: [Substitution] {
        filter { $0.kind != .same }.map { declared in
            Substitution(
                component: declared.component, standIn: declared.standIn,
                reason: declared.reason ?? "not stated",
                cannotShow: declared.cannotShow ?? [])
        }
    }
}
