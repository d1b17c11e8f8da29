import Evidence
import Machines

/// How far a drill came, and the verdict that follows from that.
struct DrillCourse: Sendable {
    /// Whether a person recovers the lab by hand, rather than the section.
    let isByHand: Bool
    /// Whether the lab heals this by itself, and the section only finds that out.
    var healsItself = false
    /// Whether the section was followed to its end, or the recovery was left to a person.
    var isFollowed = false
    /// Whether a step of the section has done something that succeeded.
    var hasSucceededStep = false
    /// Why nothing is shown even if all else goes well.
    var doubt: (cause: Verdict.Cause, reason: String)?
    /// The cause of the verdict, if the drill should end now.
    var phase = Verdict.Cause.start
    /// How the host has taken the time by which the recovery is late; nil if it has not.
    var excuseForLateness: String?
    /// Whether every write was read back, and only conceded ones are missing.
    var isLedgerSound = false

    /// The verdict after the last line of a drill, or after the error that ended it earlier.
    func verdict(_ draft: Verdict, after ending: (any Error)?) -> Verdict {
        var verdict = draft
        (verdict.result, verdict.reason) = result(draft, ending)
        let unshown: (cause: Verdict.Cause, reason: String)? =
            forgotten(draft).map { (.check, "the drill ended without \($0)") } ?? idleness(draft).map {
                (.section, $0)
            } ?? doubt
        if verdict.result != .passed {
            verdict.cause =
                draft.cause ?? (ending != nil ? phase : excuseForLateness != nil ? .host : .budget)
        } else if let unshown {
            (verdict.result, verdict.cause, verdict.reason) = (.unproven, unshown.cause, unshown.reason)
        }
        // A time would read as if the lab had been recovered.
        if ending != nil || unshown != nil { verdict.recoverySeconds = nil }
        return verdict
    }

    /// Says that it was not the section which brought the lab back; nil if it may have been, or need not be.
    private func idleness(_ verdict: Verdict) -> String? {
        guard !hasSucceededStep, !isByHand, !healsItself, verdict.mutation == nil else { return nil }
        return
            "no step of the section \(verdict.steps.isEmpty ? "ran" : "succeeded"), so the lab came back by "
            + "itself; next: `drillctl runbook check` shows what is run"
    }

    private func result(_ verdict: Verdict, _ ending: (any Error)?) -> (Verdict.Result, String) {
        ending.map(DrillEnding.result) ?? lateness(of: verdict) ?? (.passed, success(verdict))
    }

    /// The first call that the drill's body left out, without which it must not pass; nil if it made them all.
    private func forgotten(_ verdict: Verdict) -> String? {
        if verdict.fault?.confirmed != true { return "confirming its fault" }
        if !isFollowed { return "following its section" }
        if verdict.recoverySeconds == nil { return "waiting until the lab was healthy" }
        return isLedgerSound ? nil : "checking its ledger"
    }

    /// Who brought the lab back, and with what loss.
    private func success(_ verdict: Verdict) -> String {
        let who =
            isByHand
            ? "a person brought the lab back"
            : healsItself
                ? "the lab is healthy again, but it also recovers by itself"
                : "the section brought the lab back"
        guard verdict.hasNoStore != true else { return who }
        let stores = verdict.outageSeconds.keys.sorted().joined(separator: ", ")
        return who
            + (verdict.concession.map { "; \($0)" }
                ?? ", and nothing was lost" + (stores.isEmpty ? "" : " from \(stores)"))
    }

    /// The result of a recovery that took longer than its budget; nil for one in time.
    ///
    /// Emulated machines are slower than prod's. A recovery that is in time on them would be in time in prod too, and
    /// one that is late might still be.
    private func lateness(of verdict: Verdict) -> (Verdict.Result, String)? {
        guard let recovery = verdict.recoverySeconds, let budget = verdict.budgetSeconds, recovery > budget
        else { return nil }
        let words = "recovery took \(recovery.asTime), the budget is \(budget.asTime)"
        if let excuseForLateness { return (.unproven, "\(excuseForLateness); last seen: \(words)") }
        return verdict.sandbox.accelerator == Accelerator.emulation.rawValue
            ? (
                .unproven,
                "\(words); on emulated machines, which are slower than prod's, that proves nothing; next: use a host with KVM, or containers if the case needs no VMs"
            )
            : (.failed, words)
    }
}
