import Boundary
import DrillManifest
import Evidence
import Machines

extension CaseRun {
    /// Waits until the lab is healthy again, redundancy included, the fault is gone, and every store acknowledges again.
    public func settle() async throws {
        if !plan.isByHand { say("waiting until the lab is healthy") }
        let began = now
        var isHealthy = false
        do {
            var served = try await becomesHealthy()
            (stage, course.phase) = (FaultRemains.words, .faultRemains)
            if fault is any RecheckedFault, !plan.isByHand { say("checking that the fault is gone") }
            if try await awaitEndOfFault() == .goneLate { served = try await becomesHealthy() }
            followed = followed ?? served
            // The clients kept writing during the checks above, so most stores have acknowledged such a write already.
            (stage, course.phase) = ("a store accepts no writes after the recovery", .health)
            isHealthy = true
            try await clients.getThrough(since: served)
        } catch let error where error is WaitError || error is Unhealthy {
            if let error = error as? Unhealthy {
                stage = "\(complaint): \(error.names.joined(separator: ", "))"
            }
            host.noteExpiredWait(since: (error as? WaitError).map { now - $0.waited.seconds } ?? began)
            let cause = isHealthy ? await lostData().map { "\($0); " } : nil
            throw DrillEnding.failed("\(complaint): \(cause ?? "")\(error)")
        } catch let error as FaultRemains {
            let cause = await lostData().map { "\($0); " } ?? ""
            throw DrillEnding.failed("\(FaultRemains(cause + error.sign))")
        }
    }

    /// Waits until the lab serves its clients, before an operator who has done all steps starts over.
    ///
    /// Otherwise a step that undoes itself could be set right by the last pass, and a second restore would lose new
    /// writes only by chance.
    func awaitService() async throws {
        let began = now
        (stage, course.phase) = (complaint, .health)
        do {
            try await clients.getThrough(since: health().at)
        } catch let error where error is WaitError || error is Unhealthy {
            host.noteExpiredWait(since: began)
            throw DrillEnding.failed("\(complaint): \(error)")
        }
    }

    /// Waits until the fault is gone, and records it if that is not known.
    @discardableResult
    func awaitEndOfFault() async throws -> FaultEnd {
        let began = now
        let end: FaultEnd
        do {
            end =
                if let fault = fault as? any RecheckedFault {
                    try await fault.awaitEnd(within: plan.isByHand && followed == nil ? plan.settling : nil)
                } else {
                    try await fault?.askUntilGone(within: plan.settling) ?? .gone
                }
        } catch {
            host.noteExpiredWait(since: began)
            throw error
        }
        if case .unproven(let reason) = end { course.doubt = (.faultRemains, reason) }
        if case .noted(let note) = end, verdict.notes?.contains(note) != true { verdict.note(note) }
        return end
    }

    /// Waits until the lab is healthy, and takes that as the end of the recovery; returns when the probes held.
    private func becomesHealthy() async throws -> Double {
        let began = now
        (stage, course.phase) = ("the lab is not as before the fault", .health)
        var (seen, served) = try await health()
        // What was healthy before a wait may have broken meanwhile, above all while a person works on the lab.
        while try await returnsToBaseline() { (seen, served) = try await health() }
        if let silentLoss {
            (stage, course.phase) = ("\(silentLoss)", .section)
            throw silentLoss
        }
        seen = seen.mapValues(shown)
        let healthy = try mark(.whole(.init(seen: seen, seconds: now - began)))
        say("healthy again: \(seen.inOneLine)")
        verdict.recoverySeconds = healthy - (injected ?? 0) - (verdict.waitedSeconds ?? 0) + humanSeconds
        if let injected, let recovery = verdict.recoverySeconds, let budget = verdict.budgetSeconds {
            course.excuseForLateness = host.excuse(in: injected...healthy, for: recovery - budget)
        }
        await stopProbing()
        return served
    }

    private var complaint: String {
        "not healthy after \(plan.isByHand ? "the recovery by hand" : "the section was followed")"
    }

    /// Waits until the lab is healthy and as the case expects; returns what was seen, and when.
    private func health() async throws -> (seen: [String: String], at: Double) {
        let seen = try await system.becomesHealthy(within: plan.settling)
        let served = now
        return (seen.merging(try await expectation?() ?? [:]) { $1 }, served)
    }

    /// Waits until everything that the baseline covers is as it was before the fault; returns whether it had to wait.
    private func returnsToBaseline() async throws -> Bool {
        guard let baseline else {
            throw DrillEnding.unproven(
                "the lab's state was not recorded before the fault, so it cannot be compared")
        }
        // A person who repairs the lab by hand has the whole settling time. One check takes seconds, and on a busy host
        // it may take longer than the time there is. So there are at least three checks, and the last one is never cut
        // off, since each of its commands has its own deadline: otherwise a slow host would look like a loss.
        let until = ContinuousClock.now + (plan.isByHand ? plan.settling : .seconds(30))
        var checks = 0
        func mayCheckAgain() -> Bool { checks < 3 || .now < until }
        while true {
            checks += 1
            let change: String?
            do {
                change = try await baseline.change(in: system.sandbox)
            } catch let error where error is DrillError || error is NotYet {
                change = "\(error)"
            } catch let error where (error is ControlError || error is MachineError) && mayCheckAgain() {
                // A machine answers late, or the person who recovers the lab has just switched it off.
                change = "\(error)"
            }
            guard let change else { return checks > 1 }
            guard mayCheckAgain() else { throw DrillEnding.failed("\(complaint): \(change)") }
            try await Task.sleep(for: .seconds(1))
        }
    }
}

extension FaultInjector {
    /// Waits until a fault that is written in Swift says that it is gone.
    fileprivate func askUntilGone(within timeout: Duration) async throws -> FaultEnd {
        switch try await isGone() {
        case nil: return .noted("It was not checked whether the fault is gone, only that the lab is healthy.")
        case true?: return .gone
        case false?:
            return try await eventually("the fault is gone", within: timeout, every: .milliseconds(300)) {
                try await isGone() == true ? FaultEnd.goneLate : nil
            }
        }
    }
}
