import Basics
import DrillLab
import Foundation
import Judges
package import Machines

/// A source of quiet runs for one case.
protocol QuietRunSource: Sendable {
    /// The cache key with all inputs of a run; cases with the same key share the run.
    func key(of plan: QuietRun.Plan) throws -> CacheKey
    /// Runs the stages of a plan, one after the other, in a new sandbox.
    ///
    /// - Parameter goesOn: Gets the result of each stage. If it returns false, the remaining stages are not run.
    func run(_ plan: QuietRun.Plan, in place: QuietRuns.Place, goesOn: (QuietRun) async throws -> Bool)
        async throws
}

/// Gets the quiet runs that one case asks for: from the cache, or else from a new sandbox (docs/reference/survey.md).
package struct QuietRuns: Sendable {
    /// How the sandbox of a quiet run gets room on the host, which can run only a few sandboxes at the same time.
    package enum Place {
        /// The quiet run waits in the queue for room; this is for a case that has no sandbox yet.
        case queue
        /// The same, ahead of the cases, which are told when the quiet run has its room.
        case ahead(then: @Sendable () async -> Void)
        /// The quiet run closes the case's sandbox, which is no longer needed, and uses the room that becomes free.
        case instead(of: Sandbox)
        /// The case's sandbox is still needed, so the quiet run's sandbox runs beside it.
        case beside
    }

    /// Shares quiet runs between the cases of one lab, so that each run is made only once.
    actor Shared {
        private var runsByPlan: [QuietRun.Plan: [QuietRun]] = [:]
        private var beingMade: Set<QuietRun.Plan> = []
        /// For each plan that a case has taken on, whether its run still waits for room.
        private var needsRoom: [QuietRun.Plan: Bool] = [:]

        /// Returns true to the first caller, who must then call ``letCasesBegin(beside:)``.
        func takeOn(_ plan: QuietRun.Plan) -> Bool {
            guard needsRoom[plan] == nil else { return false }
            needsRoom[plan] = true
            return true
        }

        func letCasesBegin(beside plan: QuietRun.Plan) { needsRoom[plan] = false }

        func waitUntilCasesMayBegin(beside plan: QuietRun.Plan) async throws {
            while needsRoom[plan] == true { try await Task.sleep(for: .milliseconds(50)) }
        }

        /// Returns the quiet runs of a plan, and calls `make` only if no earlier caller has made them.
        ///
        /// Other callers wait while `make` runs. If it throws, for example after a cancellation, the next caller tries.
        func runs(of plan: QuietRun.Plan, make: @Sendable () async throws -> [QuietRun]) async throws
            -> [QuietRun]
        {
            while beingMade.contains(plan) { try await Task.sleep(for: .milliseconds(50)) }
            if let runs = runsByPlan[plan] { return runs }
            beingMade.insert(plan)
            defer { beingMade.remove(plan) }
            let runs = try await make()
            runsByPlan[plan] = runs
            return runs
        }
    }

    private static let kind = "quiet-run"

    let lab: any QuietRunSource
    package let cache: Cache
    let shared: Shared
    /// Whether the case may restart its machines after the recovery.
    let mayReboot: Bool

    /// Makes further sandboxes of the healthy lab; nil only for the fake of a test.
    var maker: QuietRunMaker? { lab as? QuietRunMaker }

    var plainPlan: QuietRun.Plan { .plain(restarts: mayReboot) }

    /// Returns the short quiet runs that all cases of a lab share.
    ///
    /// The cache may also have longer runs from other cases. They are not returned, because a case must behave the same
    /// whichever cases ran before it.
    func plain(in place: Place, say: @Sendable (String) -> Void) async throws -> [QuietRun] {
        try await shared.runs(of: plainPlan) {
            if let runs = await cachedPlainRuns() { return runs }
            say("quiet run: running the lab without a fault, to see what changes by itself")
            var runs: [QuietRun] = []
            try await make(plainPlan, in: place) { run in
                runs.append(run)
                return true
            }
            return runs
        }
    }

    /// Runs a case while the shared quiet runs are made, if they do not exist yet.
    ///
    /// They get their room on the host first. Otherwise cases could take all of it, and then wait for them forever.
    func besidePlainRuns<Value>(
        say: @escaping @Sendable (String) -> Void, _ runCase: () async throws -> Value
    ) async throws -> Value {
        try await withThrowingTaskGroup(of: Void.self) { group in
            if await shared.takeOn(plainPlan) {
                let letCasesBegin: @Sendable () async -> Void = {
                    await shared.letCasesBegin(beside: plainPlan)
                }
                group.addTask {
                    // It throws only if it is cancelled, and the next case that needs the runs then makes them.
                    _ = try? await plain(in: .ahead(then: letCasesBegin), say: say)
                    await letCasesBegin()
                }
            }
            try await shared.waitUntilCasesMayBegin(beside: plainPlan)
            return try await runCase()
        }
    }

    /// Adds quiet runs to the record until all differences are explained, or until more runs cannot help.
    ///
    /// A difference between the surveys is explained if the same item also changes without a fault.
    func explain(_ record: inout CaseRecord, in place: Place, say: (String) -> Void) async throws {
        var currentNeed = QuietRunNeed(of: record)
        while let need = currentNeed {
            // The cache may have a quiet run that this case has not used yet. That is faster than a new sandbox.
            if let unusedPlan = need.next, let run = try await prepared(unusedPlan, say: say) {
                currentNeed = add(run, for: need, to: &record)
                continue
            }
            let planToRun = need.goal
            say("quiet run of \(planToRun.words), to see what changes without a fault")
            try await make(planToRun, in: place) { run in
                currentNeed = add(run, for: need, to: &record)
                let isAboutSameSurvey = currentNeed?.reading == need.reading
                let shouldKeepRunning = isAboutSameSurvey && currentNeed?.goal == planToRun
                return shouldKeepRunning
            }
        }
    }

    private func add(_ run: QuietRun, for need: QuietRunNeed, to record: inout CaseRecord) -> QuietRunNeed? {
        record.survey?.readings[need.reading].quietRuns.append(run)
        return QuietRunNeed(of: record)
    }

    /// Nil if any of the runs is missing from the cache.
    func cachedPlainRuns() async -> [QuietRun]? {
        var runs: [QuietRun] = []
        for plan in plainPlan.stages {
            guard let run = await cached(plan) else { return nil }
            runs.append(run)
        }
        return runs
    }

    /// Returns a new quiet run with its id filled in, and caches the run unless it had an error.
    func keep(_ made: QuietRun) async throws -> QuietRun {
        let key = try lab.key(of: made.plan)
        var run = made
        let inputsAndResult = try key.digest.utf8 + JSONEncoder().encode(made)
        run.id = String(inputsAndResult.sha256.prefix(16))
        run.ended = Date.now.timeIntervalSince1970
        let hadError = run.doubt != nil
        if !hadError {
            try? await cache.store(JSONEncoder().encode(run), kind: Self.kind, key: key)
        }
        run.isFresh = true
        return run
    }

    /// - Parameter age: The run is fresh if it is younger. The default covers the life of a spare that has prepared it.
    func cached(_ plan: QuietRun.Plan, freshFor age: Duration = SpareSandbox.lifetime * 2) async -> QuietRun?
    {
        let data = try? await cache.data(kind: Self.kind, key: lab.key(of: plan))
        var run = data.flatMap { try? JSONDecoder().decode(QuietRun.self, from: $0) }
        let seconds = run?.ended.map { Date.now.timeIntervalSince1970 - $0 }
        run?.isFresh = seconds.map((0...age.seconds).contains)
        return run
    }

    /// Makes a quiet run in a new sandbox, and passes the result of each stage to `goesOn`.
    ///
    /// The run stops when `goesOn` returns false, or after a stage that had an error.
    func make(_ plan: QuietRun.Plan, in place: Place, goesOn: (QuietRun) -> Bool) async throws {
        var remainingStages = plan.stages[...]
        do {
            // What its sandbox waits for would read as a fault of the case's own lab.
            try await BringUp.tellingObstacles { _ in
            } _: {
                try await lab.run(plan, in: place) { made in
                    let run = try await keep(made)
                    remainingStages.removeFirst()
                    let hadError = run.doubt != nil
                    return goesOn(run) && !hadError
                }
            }
        } catch  where !Task.isCancelled && !OpenSandboxes.areClosing {
            // The error becomes the result of the stage that was running.
            _ = goesOn(QuietRun(remainingStages.first ?? plan, endedBy: error))
        }
    }
}

extension QuietRun {
    init(_ plan: Plan, endedBy error: any Error) {
        self.init(plan, failure: "\(error)")
        failedAtBoot = (error as? FailedBoot)?.names
    }
}
