import Boundary

/// What a sandbox is for, as far as the host's cores are concerned.
package enum SandboxUse: Sendable {
    /// A drill, which keeps its machines busy.
    case drill
    /// A lab to look around in, or one that is idle beside another.
    case visit
}

/// What a sandbox needs before it can start: the lease on its folder, and a slot in the host's admission pool.
struct Claim: Sendable {
    let lease: Lease
    /// Nil for a trial of the host, and for a sandbox that runs in another sandbox's slot.
    let slot: Slot?

    /// Waits for a slot, then takes a folder; reports what it waits for.
    static func take(
        runs: RunFolders, plan: LabPlan, purpose: String, project: String?, demand: Demand?, progress: BringUp
    ) async throws -> Claim {
        var slot: Slot?
        if let demand {
            // Longer than the 12 hours for which KEEP=1 may hold a lab and its slot.
            slot = try await Admission(runs: runs).acquire(
                memoryMB: demand.memoryMB, cores: demand.cores, deadline: .seconds(13 * 3600),
                progress: progress.note)
        }
        do {
            // Checked after the wait: when all sandboxes are being ended, their slots become free, and no new sandbox
            // may take them.
            try OpenSandboxes.checkMayBegin()
            return Claim(
                lease: try Lease.take(
                    in: runs, purpose: purpose, profile: plan.profile, machines: plan.machines.map(\.name),
                    project: project),
                slot: slot)
        } catch {
            slot?.release()
            throw error
        }
    }

    /// Ends the sandbox's namespace, then gives back the lease and the slot.
    ///
    /// If the namespace does not end, both are given back only when this process lets go of the sandbox. Its folder is
    /// left for the reaper.
    func end(_ namespace: Namespace) async {
        let ended = await namespace.close()
        if ended {
            if await !lease.clear() { lease.abandon() }
            release()
        }
        OpenSandboxes.noteEnd(of: lease.id, succeeded: ended)
    }

    /// Gives the lease and the slot back; the sandbox's processes must have ended.
    func release() {
        lease.release()
        slot?.release()
    }
}
