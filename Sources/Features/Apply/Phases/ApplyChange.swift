import Boundary
import DrillEngine
import DrillLab
import Evidence
import Judges
import Ledger
import Machines
import Provisioning
import Surveys

/// Applies a change while the clients write, and waits until the lab is healthy.
struct ApplyChange: Phase {
    let cause = Verdict.Cause.check
    let change: ProfileChange
    let timings: Timings
    /// Makes the change in place of `change.apply`, and records its own checks.
    var steps: (any Phase)?

    func run(in lab: CaseContext, _ record: inout CaseRecord) async throws {
        // Where limits are not enforced, a limit that is too low causes no crash. So the limits themselves are compared.
        let servicesBefore = try await servicesIfLimitsAreIgnored(in: lab)
        recordAllowedOutage(in: lab, &record)
        // The change takes the place of a drill's fault.
        record.injected = try lab.mark(
            .inject(
                .init(
                    fault: "the change", target: "the lab of \(change.base.prefix(12))",
                    detail: change.summary)))
        lab.probing.start(in: lab, judging: record.change?.clientProbes ?? [])
        if let steps {
            try await steps.run(in: lab, &record)
        } else {
            try await checkThatChangeApplies(in: lab, &record)
        }
        // The change may have created secrets, which the logs must hide.
        lab.learnSecrets()
        try await checkHealth(of: lab, &record)
        try await checkHooks(in: lab, &record)
        await lab.probing.stop(in: lab, &record)
        let haveAllChecksPassed = record.holds
        if haveAllChecksPassed, let servicesBefore {
            try await checkLowerLimits(comparedWith: servicesBefore, in: lab, &record)
        }
    }

    /// Records how long a store may refuse writes during the change.
    private func recordAllowedOutage(in lab: CaseContext, _ record: inout CaseRecord) {
        record.ledger.allowedOutage = change.allowedOutage.seconds
        // In a slow lab, the clients pause `slowdown` times longer on purpose. For example, 1 s becomes 4 s. Record the
        // extra 3 s, so that they can be subtracted from the measured outage.
        let extraShare = 1 - 1 / Double(lab.slowdown)
        for client in lab.system.stores.clients {
            let pauseSeconds = Double(client.interval) / 1000
            record.ledger.pauses[client.name] = pauseSeconds * extraShare
        }
    }

    private func checkThatChangeApplies(in lab: CaseContext, _ record: inout CaseRecord) async throws {
        try await lab.check("applied", of: change, isAStep: true, &record) { record in
            let reach = try await lab.apply(change, timings: timings, record)
            // A bad-night variant repeats or reverts the change. Only the ordinary run lists the unapplied files.
            let isOrdinaryRun = record.draft.badNight == nil
            if isOrdinaryRun {
                record.change?.applied = reach.applied
                record.change?.notApplied = reach.unapplied
            }
            return change.summary
        }
        record.change?.workloads?.faults = try? change.faults(in: lab.system.sandbox)
        // The images may explain a failure, so they are recorded after one too.
        try await record.doubtOnError(cause, "it is not known which images the lab has got") { record in
            let replaced = try await change.replacedImages(in: lab.system.sandbox)
            guard !replaced.isEmpty else { return }
            record.change?.images = replaced.map(change.report)
            record.change?.usersOfImages = replaced.flatMap(\.users)
            record.change?.hooksLeftOut = try await change.hooksLeftOut(in: lab.system.sandbox)
        }
    }

    private func checkHealth(of lab: CaseContext, _ record: inout CaseRecord) async throws {
        try await lab.check("healthy", of: change, &record) { record in
            let began = lab.now
            let probeOutputs = try await awaitHealth(of: lab, record)
            let seen = probeOutputs.mapValues(record.shown)
            try await lab.clients.awaitAcknowledgedWrites(since: lab.now)
            try lab.mark(.whole(.init(seen: seen, seconds: lab.now - began)))
            return seen.inOneLine
        }
    }

    /// Runs the check "hooks", if Argo CD has left out a sync because only a hook may have changed.
    private func checkHooks(in lab: CaseContext, _ record: inout CaseRecord) async throws {
        guard record.holds else { return }
        let sandbox = lab.system.sandbox
        let applications = try await unprovenOnError(cause, "it is not known whether the hooks have run") {
            try await change.applicationsWithOwedHooks(in: sandbox)
        }
        guard !applications.isEmpty else { return }
        try await lab.check("hooks", of: change, isAStep: true, &record) { record in
            try await change.runHooks(of: applications, in: sandbox)
            _ = try await awaitHealth(of: lab, record)
            return "a sync of \(applications.inWords) has succeeded"
        }
    }

    /// Where memory limits are not enforced, a healthy lab does not prove that a new or lower limit is safe.
    private func checkLowerLimits(
        comparedWith servicesBefore: [Service], in lab: CaseContext, _ record: inout CaseRecord
    ) async throws {
        guard let servicesAfter = try await servicesIfLimitsAreIgnored(in: lab) else { return }
        var limits = LowerLimits(from: servicesBefore, to: servicesAfter, inFiles: change.lowerMemoryLimits)
        guard !limits.isEmpty else { return }
        // A limit without a peak stays unproven.
        limits.peaks = (try? await lab.system.memoryPeaks()) ?? [:]
        if let check = limits.check { lab.addCheck(check, to: &record) }
        guard record.holds else { return }
        if let doubt = limits.doubt { return record.doubts.append(doubt) }
        record.draft.note(
            "These machines enforce no memory limit. Each new one is at least twice the peak in the lab.")
    }

    /// Waits until the probes succeed, and returns what they have observed.
    ///
    /// The wait ends early if a service is certain to stay broken.
    private func awaitHealth(of lab: CaseContext, _ record: CaseRecord) async throws -> [String: String] {
        let system = lab.system
        let watch = watchForBrokenServices(of: system, at: lab.now, record)
        do {
            return try await watch.during { try await system.becomesHealthy(within: change.settling) }
        } catch is Hopeless {
            // The probes run once more without waiting, to get an error that lists every failing probe.
            return try await system.becomesHealthy(within: .zero)
        }
    }

    private func watchForBrokenServices(of system: any RunningLab, at now: Double, _ record: CaseRecord)
        -> BrokenServiceWatch
    {
        let crashingBeforeChange = record.crashes.restless
        // An app may crash only because its database is still starting. The allowed outage is used as the time that
        // such a start may take.
        let secondsToStart = record.allowedOutage
        let ranBeforeChange = record.survey?.before.items(.unit).filter { $0.states.contains(.runs) } ?? []
        let unitsThatMustRun = Set(ranBeforeChange.map { "unit \($0.name) on \($0.place)" })
        let secondsSinceChange = now - (record.injected ?? now)
        return BrokenServiceWatch(
            of: system, ignoring: crashingBeforeChange, calmSeconds: secondsToStart,
            neededUnits: unitsThatMustRun, earlierSeconds: secondsSinceChange)
    }

    /// Nil if the lab enforces memory limits, because a limit that is too low then shows itself by a crash.
    private func servicesIfLimitsAreIgnored(in lab: CaseContext) async throws -> [Service]? {
        guard !lab.system.sandbox.provider.enforcesLimits else { return nil }
        return try await lab.system.services(since: 0, in: lab.evidence.journal)
    }
}

/// Applies a change once, to prepare the lab for a bad-night variant, and waits until the lab is healthy.
///
/// The variant then applies the change a second time, or reverts it. Only that later step is judged.
struct ApplyFirst: Phase {
    let cause = Verdict.Cause.start
    let change: ProfileChange
    let timings: Timings

    func run(in lab: CaseContext, _ record: inout CaseRecord) async throws {
        try await unprovenOnError(cause, "the change itself has failed") {
            _ = try await lab.apply(change, timings: timings, record)
            _ = try await change.changedSystem(in: lab.system.sandbox).becomesHealthy(within: change.settling)
        }
        lab.learnSecrets()
    }
}

/// Checks that every service which a change has started keeps running for half a minute.
struct KeepRunning: Phase {
    let cause = Verdict.Cause.check
    let change: ProfileChange
    var scope = WatchCrashes.Scope.all

    func run(in lab: CaseContext, _ record: inout CaseRecord) async throws {
        try await lab.check(scope == .pods ? "pods stay healthy" : "stays healthy", of: change, &record) {
            record in
            try await WatchCrashes(watchesNew: true, scope: scope).run(in: lab, &record)
            let dead = record.crashes.dying + record.crashes.down
            guard dead.isEmpty else { throw NotYet("these have died: \(dead.joined(separator: ", "))") }
            guard record.crashes.didWait else { return "no service keeps crashing" }
            // Time has passed while the services were watched, so run the probes again.
            _ = try await lab.system.becomesHealthy(within: change.settling)
            return "no service keeps crashing"
        }
        await recordLackOfLab(in: lab, &record)
    }

    /// Records if a service has died of something that only production has, such as a file that was placed by hand.
    private func recordLackOfLab(in lab: CaseContext, _ record: inout CaseRecord) async {
        let hasDeadService = record.survey?.services?.after?.contains { $0.error != nil } == true
        guard record.holds, hasDeadService else { return }
        let error = NotYet("a service does not run")
        let failure = await lab.failure(error, isOfAStep: false, since: lab.now, in: record)
        let objection = await change.objection(to: failure, base: record.survey?.before)
        if objection.result == .unproven { record.survey?.services?.lackOfLab = objection }
    }
}

extension CaseContext {
    /// Applies the change, and returns which of the changed files have taken effect in the lab.
    ///
    /// If the lab holds a backup of production, downloads are switched off, so that this data cannot leave the sandbox.
    fileprivate func apply(_ change: ProfileChange, timings: Timings, _ record: CaseRecord) async throws
        -> ProfileChange.Reach
    {
        // Progress lines may quote data that was restored from production, which must stay out of the evidence.
        let isWithheld = record.withholdsOutput
        if isWithheld { say("\(change.summary) …") }
        return try await change.apply(
            in: system.sandbox, downloads: record.draft.backups == nil,
            progress: BringUp(timings: timings) { line in isWithheld ? backupOutput.add(line) : say(line) })
    }

    /// Runs one check of a change and records its result, unless an earlier check has failed.
    ///
    /// - Parameters:
    ///   - isAStep: True if `body` applies the change; false if it only observes the lab.
    ///   - body: Returns what it has observed, or throws to fail the check.
    /// - Throws: A `DrillEnding` or an `EvidenceError` from `body`. The change is not to blame for these.
    func check(
        _ name: String, of change: ProfileChange, isAStep: Bool = false, _ record: inout CaseRecord,
        _ body: (inout CaseRecord) async throws -> String
    ) async throws {
        guard record.holds else { return }
        let began = now
        do {
            let seen = try await body(&record)
            addCheck(.init(name: name, holds: true, seen: seen), to: &record)
        } catch let error where !(error is DrillEnding || error is EvidenceError) {
            try Task.checkCancellation()
            if error.isExpiredWait { record.expiredCheck = wait(since: began) }
            addFailedCheck(name, with: error, to: &record)
            // The detailed explanation quotes the services' output, and so could reveal data from production.
            guard !record.withholdsOutput else { return }
            let failure = await failure(error, isOfAStep: isAStep, since: began, in: record)
            let objection = await change.objection(to: failure, base: record.survey?.before)
            record.change?.failure = objection
        }
    }

    private func addFailedCheck(_ name: String, with error: any Error, to record: inout CaseRecord) {
        backupOutput.show("\(name): \(error)")
        let errorWithoutOutput = (error as? DrillError)?.withoutOutput ?? (error as? Unhealthy)?.names.inWords
        let safeDescription = errorWithoutOutput ?? CaseRecord.withheld
        let seen = record.withholdsOutput ? safeDescription : "\(error)"
        addCheck(.init(name: name, holds: false, seen: seen), to: &record)
    }
}
