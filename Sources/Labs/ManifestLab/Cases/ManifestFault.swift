import Boundary
import DrillEngine
import DrillManifest
import FaultsAndProbes
import Synchronization

/// The fault of a manifest's case, in one sandbox.
final class ManifestFault: RecheckedFault {
    private let of: ManifestCase
    private let testbed: Testbed
    private let lasting: LastingFaults
    private let argo: ArgoReactions?
    private let hasStruck = Atomic(false)
    /// The broken folders that their services no longer use.
    private let deserted = Mutex<Set<String>>([])

    init(of one: ManifestCase, in system: ManifestSystem) {
        of = one
        testbed = system.testbed
        lasting = system.lasting
        argo = ArgoReactions(health: system.profile.health, gitOps: system.profile.gitOps)
    }

    var kind: String { of.inject.map(\.summary).joined(separator: ", ") }
    var target: String {
        Set(of.inject.flatMap { $0.target.split(separator: ", ") }).sorted().joined(separator: ", ")
    }
    var vantage: String { of.confirm.map(\.probe.summary).joined(separator: "; ") }
    var bystanders: Set<String> { of.entry.keepsWorking }

    /// Runs the case's preparations, and checks that no `confirm` probe already holds before the fault.
    func prepare() async throws {
        for action in of.prepare {
            try await action.prepare(in: testbed)
            try await perform(action)
        }
        // If the fault is injected again, a log still shows the first time; skip such probes if another sees the new one.
        let hasHistory = hasStruck.load(ordering: .relaxed) && !of.confirm.allSatisfy(\.readsHistory)
        for one in of.confirm where !(hasHistory && one.readsHistory) {
            switch try await one.ask(in: testbed) {
            case .doesNotHold: break
            case .holds(let seen):
                throw DrillError(
                    "\(one.probe.summary) cannot confirm the fault, since it already succeeds before the fault",
                    lastSeen: seen)
            case .none(let error):
                throw DrillError(
                    "\(one.probe.summary) gave no answer before the fault, so it may always succeed (\(error))"
                )
            }
        }
        for action in of.inject { try await action.prepare(in: testbed) }
    }

    func inject() async throws {
        hasStruck.store(true, ordering: .relaxed)
        for action in of.inject { try await perform(action) }
    }

    private func perform(_ action: any Action) async throws {
        try await action.perform(in: testbed)
        await lasting.keep(action, in: testbed)
    }

    func confirm() async throws -> String {
        var seen: [String] = []
        for one in of.confirm {
            seen.append(
                try await eventually(
                    "the fault shows in \(one.probe.summary)", within: one.within * testbed.slowdown,
                    every: one.probe.interval * testbed.slowdown
                ) { [testbed] in try await one.probe.check(in: testbed) })
        }
        for action in of.inject { seen += try await action.traces(in: testbed).map { [$0] } ?? [] }
        return seen.joined(separator: "; ")
    }

    func awaitReactions() async -> String? {
        // The other faults change no object of Kubernetes.
        let mayChangeObjects = of.inject.contains {
            $0 is ShellCommand || $0 is ClaimDeletion || $0 is BadCommit || $0 is VolumeObjectsDeletion
        }
        return mayChangeObjects ? await argo?.awaitEnd(in: testbed) : nil
    }

    func forget(folder path: String, on machine: String) {
        let folders = of.confirm.compactMap(\.folder).filter { $0.path == path && $0.machine == machine }
        deserted.withLock { $0.formUnion(folders.map(\.description)) }
    }

    func awaitEnd(within longer: Duration?) async throws -> FaultEnd {
        var doubt: String?
        var isLate = try await lasting.awaitEnd(person: longer)
        for one in of.confirm where !one.readsHistory {
            if let folder = one.folder, deserted.withLock({ $0.contains(folder.description) }) { continue }
            let (answer, hasHeld) = try await ConfirmProbe.awaitEnd(
                within: longer ?? one.within * testbed.slowdown,
                every: one.probe.interval * testbed.slowdown
            ) { try await one.ask(in: testbed) }
            switch answer {
            case .doesNotHold: isLate = isLate || hasHeld
            case .none(let error):
                doubt = "\(one.probe.summary) gives no answer, so the fault may still be there (\(error))"
            case .holds(let seen):
                // A component's own probe never reads history, so it needs no advice about that.
                if one.probe is OwnProbe {
                    throw FaultRemains(seen, folder: one.folder.map { ($0.machine, $0.path) })
                }
                throw FaultRemains(
                    seen.hasPrefix(one.probe.summary) ? seen : "\(one.probe.summary) sees: \(seen)",
                    next:
                        "Have the section remove the fault. Only if this `confirm` reads a log or a counter, give it `history: true`."
                )
            }
        }
        if let doubt { return .unproven(doubt) }
        return isLate ? .goneLate : .gone
    }
}
