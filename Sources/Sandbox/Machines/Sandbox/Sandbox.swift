package import Boundary
import Foundation
import Synchronization

/// An isolated lab: its namespace, its machines, their secret store, and its lease and slot on the host.
public final class Sandbox: Sendable {
    /// A short name, unique on this host.
    public let id: String
    /// The sandbox's folder on the host; only parts of it are visible inside.
    package let folder: String
    /// The part of the folder that processes inside can write to, as `/sandbox`; use it through ``SharedPath`` alone.
    package var shared: String { site.shared }
    /// The machines' plan.
    package let plan: LabPlan
    /// The namespace in which everything of the sandbox runs.
    package let namespace: Namespace
    /// Its machines by name.
    public let machines: [String: any Machine]
    /// The provider that made the machines.
    package let provider: any Provider
    package let site: Site
    /// What the profile runs for its machines, if anything.
    package let service: (any SiteService)?
    /// The host's folder with the operator's tools; inside the namespace it is `/tools`.
    package let tools: String
    /// What keeps its machines from filling the host's disk.
    package let diskWatch: DiskWatch
    let watching: Task<Void, Never>
    let claim: Claim
    private let isVacated = Atomic(false)
    /// Holds the cache entries that the sandbox was made from, so that they are not pruned while it exists.
    private let request: SiteRequest

    init(
        claim: Claim, site: Site, request: SiteRequest, machines: [any Machine],
        service: (any SiteService)? = nil
    ) {
        self.id = claim.lease.id
        self.folder = site.folder
        self.plan = site.plan
        self.namespace = site.namespace
        self.provider = request.runtime.provider
        self.site = site
        self.service = service
        self.tools = request.tools
        self.request = request
        self.machines = Dictionary(uniqueKeysWithValues: machines.map { ($0.name, $0) })
        self.claim = claim
        let watch = DiskWatch(of: machines, boundMB: site.plan.diskMB) {
            Disk.freeMB(at: site.folder)
        }
        diskWatch = watch
        watching = Task { await watch.run() }
        OpenSandboxes.noteOpen(id) { await self.close() }
    }

    /// The secret store: shares, tokens and keys, for the simulated operator alone (0700, its files 0600).
    package var safe: String { "\(folder)/safe" }

    /// The log file of a process of the sandbox.
    package func log(_ name: String) -> String { site.log(name) }

    /// A machine by its name.
    ///
    /// - Throws: ``MachineError`` when the plan has no such machine.
    public func machine(_ name: String) throws -> any Machine {
        guard let machine = machines[name] else {
            throw MachineError(
                "no machine is called \(name)",
                lastSeen: "machines: \(machines.keys.sorted().joined(separator: ", "))")
        }
        return machine
    }

    /// Runs `body` on the sandbox and ends it afterwards, whatever the outcome.
    ///
    /// - Throws: What `body` throws; or a ``MachineError`` that names the full disk if there was one.
    package nonisolated(nonsending) func closing<Value>(
        after body: (Sandbox) async throws -> Value
    ) async throws -> Value {
        do {
            let value = try await body(self)
            await close()
            return value
        } catch {
            let explained = explaining(error)
            await close()
            throw explained
        }
    }

    /// Ends the sandbox: its processes, its folder and its claim.
    ///
    /// It runs in its own task, so that it also works for a test that exceeded its time, whose task is cancelled.
    package func close() async {
        if isVacated.load(ordering: .relaxed) { claim.slot?.release() } else { await end(claim) }
    }

    /// Ends the sandbox, but keeps its slot on the host until it is closed.
    func vacate() async {
        guard !isVacated.load(ordering: .relaxed) else { return }
        await end(Claim(lease: claim.lease, slot: nil))
        isVacated.store(true, ordering: .relaxed)
    }

    private func end(_ claim: Claim) async {
        watching.cancel()
        await Task { [namespace, service] in
            await service?.stop()
            await claim.end(namespace)
        }.value
        OpenSandboxes.remove(id)
    }
}
