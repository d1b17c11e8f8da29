import Evidence
import Machines

/// What drills, fidelity gates and applied changes have in common: a verdict is written whatever happens on the way.
struct CaseFrame: Sendable {
    /// The unproven verdict that stays if the case is cut off.
    let begun: Verdict
    let evidence: EvidenceCase
    /// The sandbox's secrets, by name.
    let secrets: [String: String]
    let host: HostDelays
    private let system: any SystemUnderTest
    private let draft: VerdictDraft
    private let sleep = HostSleep()
    private let store: FolderChanges

    /// Enters the beginning of a case in its run's evidence.
    init(_ verdict: Verdict, on system: any SystemUnderTest, draft: VerdictDraft) throws {
        var verdict = verdict
        if system.stores.names.isEmpty, verdict.kind != .gate {
            verdict.hasNoStore = true
            verdict.note("The lab has no store, so no loss of writes was measured.")
        }
        verdict.started = draft.search?.started ?? verdict.started
        (begun, self.system, self.draft) = (verdict, system, draft)
        store = FolderChanges(in: system.sandbox.safe)
        secrets = try draft.secrets(system.sandbox.safe)
        evidence =
            try draft.search?.evidence.beginningAgain(verdict, redactor: Redactor(secrets))
            ?? draft.run.beginCase(verdict, redactor: Redactor(secrets))
        host = HostDelays { [journal = evidence.journal] in journal.elapsed.seconds }
        host.watch(isOwnLoad: system.sandbox.isOwnLoad)
    }

    /// Has the journal redact the secrets that the sandbox has by now.
    @Sendable func learnSecrets() {
        guard store.hasChanged() else { return }
        // A section may leave anything in the secret store, and what cannot be read there is no reason to lose a verdict.
        try? evidence.journal.learn(draft.secrets(system.sandbox.safe))
    }

    /// Runs the body of the case unless its draft was refused; returns what ended it early, if anything did.
    func attempt(_ body: () async throws -> Void) async -> (any Error)? {
        do {
            if let refusal = draft.refusal { throw refusal }
            try await body()
            return nil
        } catch {
            return error
        }
    }

    /// Writes the verdict that `judge` gives for the ending, and the logs that may explain it if it is no pass.
    ///
    /// - Parameter review: Has the last word once the host is accounted for; if it throws, nothing is written.
    func finish(
        after ending: (any Error)?, keepingLogs: Bool = true, judge: ((any Error)?) async -> Verdict,
        review: (Verdict) throws -> Verdict = { $0 }
    ) async throws -> (verdict: Verdict, evidence: EvidenceCase) {
        // While the sandboxes are being closed, an error says nothing about the runbook.
        let isCutOff = ending != nil && OpenSandboxes.areClosing
        // Sleep explains neither a wrong command nor a lost write.
        let isWrong =
            begun.kind == nil && !host.hasExpiredWait && ending.map(DrillEnding.result)?.0 == .failed
        let blame =
            isCutOff
            ? nil
            : await Self.blamingHost(of: system.sandbox, asleep: isWrong ? nil : sleep.duration, for: ending)
        var verdict = await judge(isCutOff ? CancellationError() : blame ?? ending)
        if isCutOff || ending is CancellationError { verdict.cause = .cutOff }
        if blame != nil { verdict.cause = .host }
        if verdict.result == .failed, let excuse = host.excuse {
            (verdict.result, verdict.reason) = (.unproven, "\(excuse); last seen: \(verdict.reason)")
            verdict.cause = .host
        }
        for shortage in system.sandbox.memoryShortages { verdict.note("\(shortage).") }
        learnSecrets()
        verdict = try review(verdict)
        if verdict.result != .passed, !isCutOff, draft.refusal == nil, keepingLogs { await explain(&verdict) }
        // Plays and scripts are read from the checkout while the drill runs, so an edit since the run began may have
        // been part of what was tested.
        let commit = await Commit(of: draft.checkout)
        if commit.dirty || commit.id != verdict.commit { verdict.dirty = true }
        return (try evidence.finish(verdict), evidence)
    }

    /// Keeps the logs, and shortens the reason; the verdict is written even if the journal takes none of this.
    ///
    /// Texts are redacted before they are cut, since half a secret would not be recognised.
    private func explain(_ verdict: inout Verdict) async {
        let journal = evidence.journal
        for var log in await system.lastLogs() {
            let lines = journal.redact(log.text).split(separator: "\n").suffix(300)
            log.text = lines.map { $0.prefix(600) }.joined(separator: "\n")
            _ = try? journal.record(.logged(log))
        }
        guard system is any ProbedSystem else { return }
        let reason = journal.redact(verdict.reason)
        guard reason.brief != reason else { return }
        var log = JournalEntry.Logged(machine: "the drill", text: reason)
        log.of = "The reason in full"
        _ = try? journal.record(.logged(log))
        verdict.reason = reason.brief
    }

    /// The unproven ending of a drill for which the host was to blame; nil if it was not.
    ///
    /// The host is to blame if it slept, if a machine was stopped for its sake, if something on it killed a machine, or if
    /// its disk is full: a machine then halts or fails when a write does not fit.
    private static func blamingHost(
        of sandbox: Sandbox, asleep: Duration?, for ending: (any Error)?
    ) async -> (any Error)? {
        if let asleep {
            return DrillEnding.unproven(
                "this host slept for \(asleep.asTime) in the middle of the drill, so the drill "
                    + "proves nothing: keep the host awake and drill again"
                    + (ending.map { "; last seen: \($0)" } ?? ""))
        }
        if let reason = sandbox.diskWatch.reason { return DrillEnding.unproven(reason) }
        guard let ending else { return nil }
        for machine in sandbox.machines.values where await machine.wasKilled {
            return DrillEnding.unproven(
                "\(machine.name) was killed on this host, perhaps because memory ran out: free some, "
                    + "then drill again; last seen: \(ending)")
        }
        guard let free = Disk.scarceMB(at: sandbox.folder) else { return nil }
        return DrillEnding.unproven(
            "the disk of \(sandbox.folder) is full (\(free) MB free): free some space there (\(Disk.makeRoom)), or "
                + "set DRILL_RUNS to a larger one; last seen: \(ending)")
    }
}
