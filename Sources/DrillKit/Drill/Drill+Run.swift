public import Evidence
public import Machines

extension Drill {
    /// Runs one case of a drill and writes its verdict, whatever happens on the way.
    ///
    /// `body` calls the drill's methods in their order. An unproven verdict is written before that, so that a case
    /// which is cut off has one too; the final verdict replaces it. If the draft was refused, `body` is not called and
    /// the case is unproven. If it does not pass, its journal gets what the machines have logged last.
    public static func run(
        _ plan: DrillPlan, on sandbox: Sandbox, draft: VerdictDraft,
        _ body: @Sendable (Drill) async throws -> Void
    ) async throws -> (verdict: Verdict, evidence: EvidenceCase) {
        let lab = try Lab(sandbox)
        var verdict = plan.naming(draft.verdict)
        let secrets = try SafeKeeping(folder: sandbox.safe).secrets()
        let evidence = try draft.run.beginCase(verdict, redactor: Redactor(secrets))
        let drill = try Drill(
            lab: lab, plan: plan, evidence: evidence, verdict: verdict, standing: draft.standing)
        let sleep = HostSleep()
        let ending: (any Error)?
        do {
            if let refusal = draft.refusal { throw refusal }
            try await body(drill)
            ending = nil
        } catch {
            ending = error
        }
        await drill.clients.abandon()
        // While the sandboxes are being closed, an error says nothing about the runbook.
        let isCutOff = ending != nil && OpenSandboxes.areClosing
        let explained =
            isCutOff
            ? CancellationError() : await blamingHost(of: sandbox, asleep: sleep.duration, for: ending)
        verdict = await drill.course.verdict(drill.verdict, after: explained)
        if verdict.result != .passed, !isCutOff, draft.refusal == nil {
            // The verdict matters more than the logs, so it is written even if they cannot be.
            for log in await lab.lastLogs() { _ = try? evidence.journal.record(.logged(log)) }
        }
        // Plays and scripts are read from the checkout while the drill runs, so an edit since the run began may have
        // been part of what was tested.
        let commit = await Commit(of: draft.checkout)
        if commit.dirty || commit.id != verdict.commit { verdict.dirty = true }
        return (try evidence.finish(verdict), evidence)
    }

    /// What ended a drill, or an unproven ending if the host was to blame.
    ///
    /// The host is to blame if it slept, if something on it killed a machine's QEMU, or if its disk is full: QEMU then
    /// halts a guest whose write does not fit.
    private static func blamingHost(
        of sandbox: Sandbox, asleep: Duration?, for ending: (any Error)?
    ) async -> (any Error)? {
        if let asleep {
            return DrillEnding.unproven(
                "this host slept for \(asleep.asTime) in the middle of the drill, which proves nothing: keep it awake "
                    + "and drill again" + (ending.map { "; last seen: \($0)" } ?? ""))
        }
        guard let ending else { return nil }
        for machine in sandbox.machines.values where await machine.wasKilled {
            return DrillEnding.unproven(
                "\(machine.name)'s QEMU was killed on this host, perhaps because memory ran out: free some, "
                    + "then drill again; last seen: \(ending)")
        }
        guard let free = Disk.scarceMB(at: sandbox.folder) else { return ending }
        return DrillEnding.unproven(
            "the disk of \(sandbox.folder) is full (\(free) MB free): make room there (\(Disk.makeRoom)), or "
                + "set DRILL_RUNS to a larger one; last seen: \(ending)")
    }
}
