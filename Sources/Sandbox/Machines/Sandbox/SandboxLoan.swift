package import Boundary

/// What another process needs to use a running sandbox as its own.
///
/// The lender keeps the lifeline and the folder. When the borrower closes the sandbox, its processes
/// end, and the lender removes the rest. The lender must also close it if the borrower dies.
package struct SandboxLoan: Codable, Sendable {
    package struct Machine: Codable, Sendable {
        package let boot: NamespaceProcess.Loan
        package let cgroup: String

        package init(boot: NamespaceProcess.Loan, cgroup: String) {
            self.boot = boot
            self.cgroup = cgroup
        }
    }

    fileprivate let id: String
    fileprivate let namespace: Namespace.Loan
    fileprivate let machines: [String: Machine]
}

extension Sandbox {
    /// Leaves the sandbox to another process; afterwards, this one may only close it.
    package func lend() async throws -> SandboxLoan {
        watching.cancel()
        claim.slot?.release()
        // The borrower starts these again, since it changes their rules while it works.
        await service?.stop()
        let loans = try await askEveryMachine { try await ($0 as? any SharedKernelMachine)?.lend() }
        return SandboxLoan(id: id, namespace: namespace.loan, machines: loans.compactMapValues(\.self))
    }
}

extension CheckpointBuilder {
    /// Takes over a sandbox that another process has restored from this checkpoint and the same files.
    ///
    /// - Parameter ask: Gets the loan.
    /// - Returns: Nil if there is no loan.
    package func borrow(_ checkpoint: Checkpoint, by ask: () async throws -> SandboxLoan?) async throws
        -> Sandbox?
    {
        let runtime = checkpoint.runtime
        // If this throws or returns nil, the slot is given back together with this value. It asks for no core, since
        // those that are taken may belong to work in the background, which a command must not wait for.
        let slot = try await Admission(runs: runs).acquire(memoryMB: 0, cores: 0)
        try slot.inherit(Demand(memoryMB: provider.memoryMB(of: plan), cores: runtime.busyCores(of: plan)))
        guard let loan = try await ask() else { return nil }
        let request = request(runtime, .checkpoint(checkpoint, .disks), purpose: "")
        let lease = Lease(id: loan.id, folder: runs.folder(of: loan.id), lock: nil)
        let namespace = try Namespace(borrowing: loan.namespace, layout: Site.layout(for: request, of: lease))
        let site = Site(namespace: namespace, folder: lease.folder, plan: plan, frozen: nil, isRestored: true)
        do {
            let service = try await profile.serve(at: site)
            var machines: [any Machine] = []
            for spec in plan.machines {
                guard let lent = loan.machines[spec.name] else { throw MachineError.isOff(spec.name) }
                machines.append(try await runtime.borrow(spec, at: site, by: lent))
            }
            return Sandbox(
                claim: Claim(lease: lease, slot: slot), site: site, request: request, machines: machines,
                service: service)
        } catch {
            await namespace.close()
            throw error
        }
    }
}
