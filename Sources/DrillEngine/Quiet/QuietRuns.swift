import Basics
import Foundation
import Judges
import Machines

/// A source of quiet runs for one case.
protocol QuietLab: Sendable {
    /// The cache key with all inputs of a run; cases with the same key share the run.
    func key(of plan: QuietRun.Plan) throws -> CacheKey
    /// Goes through the stages of a plan in a new sandbox, for as long as `goesOn` wants another one.
    func run(_ plan: QuietRun.Plan, in place: QuietRuns.Place, goesOn: (QuietRun) async throws -> Bool)
        async throws
}

/// Gets the quiet runs that one case asks for: from the cache, or else from a new sandbox (docs/survey.md).
struct QuietRuns: Sendable {
    /// Where a new sandbox gets its room on the host.
    enum Place {
        /// The case has no sandbox yet.
        case queue
        /// The case is done with its sandbox.
        case instead(of: Sandbox)
        /// Somebody wants to keep the case's sandbox.
        case beside
    }

    /// The plain runs of one lab, which many cases ask for at the same time.
    actor Shared {
        private var known: [QuietRun.Plan: [QuietRun]] = [:]
        private var isBusy = false

        /// Returns the runs of a plan; the first caller makes them, or the next caller if the first is cancelled.
        func runs(of plan: QuietRun.Plan, make: @Sendable () async throws -> [QuietRun]) async throws
            -> [QuietRun]
        {
            while isBusy { try await Task.sleep(for: .milliseconds(50)) }
            if let runs = known[plan] { return runs }
            isBusy = true
            defer { isBusy = false }
            let runs = try await make()
            known[plan] = runs
            return runs
        }
    }

    private static let kind = "quiet-run"

    let lab: any QuietLab
    let cache: Cache
    let shared: Shared
    /// Whether the case may restart its machines after the recovery.
    let mayReboot: Bool

    var plainPlan: QuietRun.Plan { .plain(restarts: mayReboot) }

    /// The runs with which the case begins.
    ///
    /// Only these runs decide what is done in the case's sandbox, such as a restart, so the cache cannot affect that.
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

    /// Adds quiet runs to a record until they explain all its differences, or no further run is allowed.
    func explain(_ record: inout CaseRecord, in place: Place, say: (String) -> Void) async throws {
        var open = QuietRunNeed(of: record)
        while let need = open {
            func add(_ run: QuietRun) {
                record.survey?.readings[need.reading].quietRuns.append(run)
                open = QuietRunNeed(of: record)
            }
            if let next = need.next, let run = await cached(next) {
                add(run)
                continue
            }
            say(
                "quiet run of \(need.goal.words), to see what changes without a fault"
            )
            try await make(need.goal, in: place) { run in
                add(run)
                return open?.reading == need.reading && open?.goal == need.goal
            }
        }
    }

    /// The plain runs from the cache; nil if any of them is missing.
    func cachedPlainRuns() async -> [QuietRun]? {
        var runs: [QuietRun] = []
        for stage in plainPlan.stages {
            guard let run = await cached(stage) else { return nil }
            runs.append(run)
        }
        return runs
    }

    /// Gives a new run its id, and caches it unless it has gone wrong.
    func keep(_ made: QuietRun) async throws -> QuietRun {
        let key = try lab.key(of: made.plan)
        var run = made
        run.id = try String((key.digest.utf8 + JSONEncoder().encode(made)).sha256.prefix(16))
        if run.doubt == nil {
            try? await cache.store(JSONEncoder().encode(run), kind: Self.kind, key: key)
        }
        run.isFresh = true
        return run
    }

    private func cached(_ plan: QuietRun.Plan) async -> QuietRun? {
        try? await cache.data(kind: Self.kind, key: lab.key(of: plan)).map { data in
            try JSONDecoder().decode(QuietRun.self, from: data)
        }
    }

    /// A run that has gone wrong is the last one, and is not cached.
    private func make(_ plan: QuietRun.Plan, in place: Place, goesOn: (QuietRun) -> Bool) async throws {
        var left = plan.stages[...]
        do {
            try await lab.run(plan, in: place) { made in
                let run = try await keep(made)
                left.removeFirst()
                return goesOn(run) && run.doubt == nil
            }
        } catch  where !Task.isCancelled && !OpenSandboxes.areClosing {
            _ = goesOn(QuietRun(left.first ?? plan, endedBy: error))
        }
    }
}

extension QuietRun {
    /// A run that an error has kept from showing anything.
    init(_ plan: Plan, endedBy error: any Error) {
        self.init(plan, failure: "\(error)")
        failedAtBoot = (error as? FailedBoot)?.names
    }
}
