import Boundary
import DrillManifest
import FaultsAndProbes
import Provisioning
import Synchronization

/// The fault of a manifest's case, in one sandbox.
package final class ManifestFault: FaultInjector {
    private let of: ManifestCase
    private let testbed: Testbed
    private let lasting: LastingFaults
    private let argo: ArgoReactions?
    private let hasStruck = Atomic(false)
    /// The broken folders that their services no longer use.
    private let deserted = Mutex<Set<String>>([])

    init(of one: ManifestCase, in system: SandboxedLab) {
        of = one
        testbed = system.testbed
        lasting = system.lasting
        argo = ArgoReactions(health: system.profile.health, gitOps: system.profile.gitOps)
    }

    package var kind: String { of.inject.map(\.summary).joined(separator: ", ") }
    package var target: String {
        Set(of.inject.flatMap { $0.target.split(separator: ", ") }).sorted().joined(separator: ", ")
    }
    package var vantage: String { of.confirm.map(\.probe.summary).joined(separator: "; ") }
    package var bystanders: Set<String> { of.entry.keepsWorking }

    /// Runs the case's preparations, and checks that no `confirm` probe already holds before the fault.
    package func prepare() async throws {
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

    package func inject() async throws {
        hasStruck.store(true, ordering: .relaxed)
        for action in of.inject { try await perform(action) }
    }

    private func perform(_ action: any Action) async throws {
        try await action.perform(in: testbed)
        await lasting.keep(action, in: testbed)
    }

    package func confirm() async throws -> String {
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

    /// Waits until the lab's controllers, such as Argo CD, have reacted to the fault, as they would have in production.
    ///
    /// - Returns: A description of any reaction that is still in progress at the timeout.
    package func awaitReactions() async -> String? {
        // The other faults change no object of Kubernetes.
        let mayChangeObjects = of.inject.contains {
            $0 is ShellCommand || $0 is ClaimDeletion || $0 is BadCommit || $0 is VolumeObjectsDeletion
        }
        return mayChangeObjects ? await argo?.awaitEnd(in: testbed) : nil
    }

    /// Stops looking for the fault in a folder, because the service that used this folder has moved to another one.
    package func forget(folder path: String, on machine: String) {
        let folders = of.confirm.compactMap(\.folder).filter { $0.path == path && $0.machine == machine }
        deserted.withLock { $0.formUnion(folders.map(\.description)) }
    }

    /// Waits until the fault is gone.
    ///
    /// - Parameter longer: A longer time to wait, if a person is still repairing the lab by hand; otherwise nil.
    /// - Throws: `FaultRemains` if the fault is still there.
    package func awaitEnd(within longer: Duration?) async throws -> FaultEnd {
        var doubt: String?
        var isLate = try await lasting.awaitEnd(person: longer)
        for one in of.confirm where !one.readsHistory {
            if let folder = one.folder, deserted.withLock({ $0.contains(folder.description) }) { continue }
            let (answer, hasHeld) = try await ConfirmProbe.awaitEnd(
                within: longer ?? one.within * testbed.slowdown,
                every: one.probe.interval * testbed.slowdown
            ) { try await one.ask(in: testbed, forSign: true) }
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
                    seen,
                    next:
                        "Have the section remove the fault. Only if this `confirm` reads a log or a counter, give it `history: true`."
                )
            }
        }
        if let doubt { return .unknown(doubt) }
        return isLate ? .goneLate : .gone
    }
}

/// The result of checking, after the recovery, whether the fault is gone.
///
/// None of these results fails the case. A fault that is certainly still there is thrown as ``FaultRemains``.
package enum FaultEnd: Sendable, Equatable {
    /// The fault was already gone when the lab became healthy.
    case gone
    /// The fault went away only after the lab became healthy, so the recovery time includes the wait for that.
    case goneLate
    /// It is not known whether the fault is gone, and the text says why.
    case unknown(String)
    /// It is not known whether the fault is gone, but the case may still pass; the verdict gets the text as a note.
    case noted(String)
}

extension FaultInjector {
    /// The same fault, if it is one of a manifest; any other is checked with ``isGone()``.
    package var rechecked: ManifestFault? { self as? ManifestFault }
}
