import Boundary
package import Evidence
import Ledger
package import Machines

/// A change of a project, which can be applied to the running lab of its base.
package protocol AppliedChange: Sendable {
    /// The commit that it is compared with.
    var base: String { get }
    /// What applying it does, in a few words.
    var summary: String { get }
    /// How long a store may go without acknowledging a write while it is applied.
    var allowedOutage: Duration { get }

    /// The files in which it adds or lowers a memory limit.
    var filesWithLowerMemoryLimits: [String] { get }

    /// Checks what production would check before it applies anything.
    func review(in run: CheckRun) async throws
    /// Applies it the way production would.
    func apply(in sandbox: Sandbox, progress: BringUp) async throws
    /// Waits until the lab is healthy as the changed project defines that, and returns what was seen.
    func becomesHealthy(in sandbox: Sandbox) async throws -> [String: String]
}

extension DrillEnvironment {
    /// Applies this project's change to the lab of its base while clients write, and writes the verdict.
    ///
    /// The evidence is this project's, and is bound to its files.
    ///
    /// - Throws: An error if the base's lab could not be built or restored.
    package func apply(
        _ change: some AppliedChange, to base: DrillEnvironment, in run: CurrentRun = .on(.verdicts)
    ) async throws -> (verdict: Verdict, evidence: EvidenceCase) {
        let commit = await Commit(of: checkout)
        var fixture = try await base.prepare()
        (fixture.subject, fixture.preparedAt) = (self, commit)
        let label = CaseLabel(
            .apply, drill: Verdict.applySuite, name: "the change", base: change.base, say: say)
        return try await fixture.inFreshLab(label, in: run) { sandbox, draft in
            try await CheckRun.run(label, on: base.profile.system(in: sandbox), draft: draft) {
                try await $0.judge(change, timings: timings)
            }
        }
    }
}

extension CheckRun {
    private nonisolated var now: Double { evidence.journal.elapsed.seconds }

    fileprivate func judge(_ change: some AppliedChange, timings: Timings) async throws {
        try await change.review(in: self)
        guard holds else { return note("Nothing was applied.") }
        let clients = try LedgerClients(in: system.sandbox, of: evidence, stores: system.stores)
        do {
            try await apply(change, while: clients, progress: BringUp(timings: timings) { self.say($0) })
        } catch {
            await clients.abandon()
            throw error
        }
        await clients.abandon()
    }

    private func apply(_ change: some AppliedChange, while clients: LedgerClients, progress: BringUp)
        async throws
    {
        do {
            try await clients.begin()
        } catch let error as WaitError {
            throw DrillEnding.unproven("the base's lab was not healthy at the start: \(error)")
        }
        let before = try await services(since: now - [Service].memory)
        let applied = try evidence.journal.record(
            .inject(
                .init(
                    fault: "the change", target: "the lab of \(change.base.prefix(12))",
                    detail: change.summary))
        ).at
        try await check("applied") {
            try await change.apply(in: system.sandbox, progress: progress)
            return change.summary
        }
        try await check("healthy") {
            let began = now
            let seen = try await change.becomesHealthy(in: system.sandbox)
            try await clients.getThrough(since: now)
            try evidence.journal.record(.whole(.init(seen: seen, seconds: now - began)))
            return seen.inOneLine
        }
        try await check("stays healthy") { try await staysHealthy(after: change, at: applied, was: before) }
        guard holds else {
            guard let accounts = await clients.readBackBrokenLab()?.accounts(since: applied) else {
                return
            }
            if accounts.contains(where: { $0.judgement.isSound == false }) { host.forgetExpiredWait() }
            return try verdict.take(accounts, recordingIn: evidence.journal)
        }
        try await clients.end()
        try judge(
            await clients.readBack().accounts(since: applied), allowing: change.allowedOutage)
        let (provider, plan) = (system.sandbox.provider, system.sandbox.plan)
        guard holds, !provider.enforcesLimits(limitsContainers: plan.limitsContainers) else { return }
        let limited =
            try await MemoryLimits.lowered(from: before, to: services(since: applied))
            + change.filesWithLowerMemoryLimits
        guard limited.isEmpty else {
            verdict.cause = .memoryLimit
            throw DrillEnding.unproven(
                "the change adds or lowers a memory limit, and these machines enforce none: "
                    + "\(limited.joined(separator: ", ")); next: drillctl apply --provider qemu")
        }
    }

    private func services(since moment: Double) async throws -> [Service] {
        try await (system as? any ProbedSystem)?.services(since: moment, in: evidence.journal) ?? []
    }

    /// Watches what the change has started or restarted, and asks the probes again afterwards.
    private func staysHealthy(
        after change: some AppliedChange, at applied: Double, was before: [Service]
    ) async throws -> String {
        let unrelated = before.restless
        let finding = try await CrashWatch(
            services: { try await self.services(since: applied).filter { !unrelated.contains($0.name) } },
            isNew: { ($0.uptime ?? .infinity) < self.now - applied }, say: { self.say($0) }
        ).run()
        let dead = (finding.dying + finding.down).map(\.withLastDeath)
        guard dead.isEmpty else { throw NotYet("these have died: \(dead.joined(separator: ", "))") }
        guard finding.didWait else { return "nothing has been restarted in the last 30 s" }
        _ = try await change.becomesHealthy(in: system.sandbox)
        return "what was restarted keeps running"
    }

    private func judge(_ accounts: [LedgerAccount], allowing outage: Duration) throws {
        try verdict.take(accounts, recordingIn: evidence.journal)
        guard verdict.hasNoStore != true else { return }
        // On slower machines the clients pause longer between their writes, which is no outage.
        let (stores, slowdown) = (system.stores, Double(system.sandbox.provider.slowdown))
        let pauses = stores.clients.map { ($0.name, Double($0.interval) / 1000 * (1 - 1 / slowdown)) }
        let checks = try Self.checks(
            of: accounts, stores: stores.names.count, allowing: outage,
            beyond: Dictionary(uniqueKeysWithValues: pauses))
        for check in checks { record(check.name, holds: check.holds, seen: check.seen) }
        if let doubt = Self.doubt(about: checks, of: accounts, accelerator: verdict.sandbox.accelerator) {
            throw DrillEnding.unproven(doubt)
        }
    }

    /// Why an outage that is too long, and is all that is wrong, does not fail the change; nil if it does, or there is none.
    static func doubt(about checks: [Verdict.Check], of accounts: [LedgerAccount], accelerator: String)
        -> String?
    {
        let isOnlyLate =
            checks.filter { !$0.holds }.map(\.name) == ["outage"] && accounts.allSatisfy { $0.outage != nil }
        return isOnlyLate && accelerator == Accelerator.emulation.rawValue
            ? "on emulated machines, which are slower than prod's, a long outage proves nothing" : nil
    }

    /// Records whether `body` succeeds, with what it returns or throws; the harness's own failures are passed on.
    ///
    /// After a check that does not hold, no further one is made.
    private func check(_ name: String, _ body: () async throws -> String) async throws {
        guard holds else { return }
        let began = now
        do {
            record(name, holds: true, seen: try await body())
        } catch let error where !(error is DrillEnding || error is EvidenceError) {
            try Task.checkCancellation()
            if error.isExpiredWait { host.noteExpiredWait(since: began) }
            record(name, holds: false, seen: "\(error)")
        }
    }

    /// What the clients' accounts say of outage and loss.
    ///
    /// The outage is the longest time between two acknowledgements, because a change may break nothing until its last
    /// step.
    ///
    /// - Parameter pauses: By store, the seconds of each gap that do not count.
    /// - Throws: ``DrillEnding`` if a store could not be read back, and none has lost anything.
    static func checks(
        of accounts: [LedgerAccount], stores: Int, allowing outage: Duration,
        beyond pauses: [String: Double] = [:]
    ) throws -> [Verdict.Check] {
        let complaints = accounts.compactMap(\.complaint).joined(separator: "; ")
        let isHarmed = accounts.contains { $0.judgement.isSound == false }
        guard isHarmed || (accounts.count == stores && complaints.isEmpty) else {
            throw DrillEnding.unproven("it is not known whether writes were lost: \(complaints)")
        }
        let gaps = accounts.map { account in
            let gap = account.outage == nil ? .infinity : account.longestGap ?? .infinity
            return (store: account.store, seconds: max(0, gap - pauses[account.store, default: 0]))
        }
        let longest = gaps.max { $0.seconds < $1.seconds } ?? (store: "no store", seconds: .infinity)
        let acknowledged = accounts.reduce(0) { $0 + $1.judgement.acknowledged }
        return [
            .init(
                name: "outage", holds: longest.seconds <= outage.seconds,
                seen: longest.seconds.isFinite
                    ? "\(longest.store) acknowledged no write for \(longest.seconds.asTime); "
                        + "\(outage.seconds.asTime) is allowed"
                    : "\(longest.store) no longer accepts writes"),
            .init(
                name: "ledger", holds: !isHarmed,
                seen: isHarmed ? complaints : "all \(acknowledged) acknowledged writes are there"),
        ]
    }
}
