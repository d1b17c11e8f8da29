import DrillManifest
import Evidence
import Foundation
import Runbooks
import Synchronization

/// Mutation testing for a runbook: drills one section empty, without its fault, and without each of its steps.
///
/// Its evidence lies apart. The gate may ask for the empty section's, and a stopped run goes on from it.
public final class MutationRun: Sendable {
    /// The kinds of mutation.
    public enum Part: String, Sendable, CaseIterable {
        /// The empty section.
        case empty
        /// The fault switched off.
        case fault
        /// The section as written, and then without each step.
        case steps
    }

    private let fixture: DrillFixture
    private let cases: [DrillCase]
    private let parts: Set<Part>
    private let run: CurrentRun
    private let earlier: EarlierMutations
    private let progress = Mutex((done: 0, drilled: 0, most: 0))
    private let began = ContinuousClock.now

    /// Prepares the mutations of some cases of one drill; with `resumes`, none is repeated that has a verdict.
    public init(_ fixture: DrillFixture, cases: [DrillCase], parts: Set<Part>, resumes: Bool) throws {
        self.fixture = fixture
        self.cases = cases
        self.parts = parts
        let store = fixture.environment.evidence.mutations
        run = CurrentRun(.controls, in: store)
        earlier = resumes ? EarlierMutations(in: store, madeWith: try fixture.digests()) : EarlierMutations()
    }

    /// Drills all mutations, as many at once as the host admits.
    public func report() async throws -> MutationReport {
        guard let drill = cases.first?.drill else { throw DrillError("there is no case to mutate") }
        let controls: [(Part, Mutation)] = [(.steps, .none), (.empty, .emptySection), (.fault, .faultOff)]
        let mutants = cases.flatMap { one in controls.filter { parts.contains($0.0) }.map { ($0.1, one) } }
        var casesOfStep: [Step: [DrillCase]] = [:]
        for one in cases where parts.contains(.steps) {
            for step in try fixture.environment.plan(drill: drill, case: one.name).section.steps {
                casesOfStep[step, default: []].append(one)
            }
        }
        progress.withLock { $0.most = casesOfStep.values.reduce(mutants.count) { $0 + $1.count } }

        var report = MutationReport(drill: drill)
        report.controls = try await Self.sideBySide(mutants) { mutation, one in
            MutationReport.Control(mutation, of: one, try await self.verdict(of: mutation, in: one))
        }
        // Every step would seem needed by a case that fails anyway.
        guard report.controls.allSatisfy({ $0.asExpected || $0.mutation != Mutation.none.name }) else {
            return report
        }
        report.steps = try await Self.sideBySide(casesOfStep.sorted { $0.key.position < $1.key.position }) {
            try await self.result(of: $0.key, in: $0.value)
        }
        return report
    }

    /// Drills without a step, case after case, until one fails.
    private func result(of step: Step, in cases: [DrillCase]) async throws -> MutationReport.StepResult {
        var verdicts: [Verdict] = []
        for one in cases where verdicts.last?.result != .failed {
            verdicts.append(try await verdict(of: .without(step), in: one))
        }
        progress.withLock { $0.most -= cases.count - verdicts.count }
        return MutationReport.StepResult(step, without: verdicts)
    }

    private func verdict(of mutation: Mutation, in one: DrillCase) async throws -> Verdict {
        var plan = try fixture.environment.plan(drill: one.drill, case: one.name)
        mutation.apply(to: &plan)
        let known = earlier.verdict(
            of: mutation, like: plan.naming(Verdict(drill: one.drill, case: one.name)))
        let verdict: Verdict
        if let known {
            verdict = known
        } else {
            verdict = try await fixture.inFreshLab(for: plan, in: run) { [plan] sandbox, draft in
                let system = try fixture.environment.profile.system(in: sandbox)
                return try await CaseRun.run(plan, on: system, draft: draft) {
                    try await $0.play(mutation.applied(to: system.scenario(of: one)))
                }
            }.verdict
        }
        announce("\(plan.title): \(verdict.result.rawValue)", wasDrilled: known == nil)
        return verdict
    }

    private func announce(_ result: String, wasDrilled: Bool) {
        // One that Ctrl-C has cut off is not done.
        guard !Task.isCancelled else { return }
        let (done, drilled, most) = progress.withLock {
            $0.done += 1
            if wasDrilled { $0.drilled += 1 }
            return $0
        }
        let left = drilled == 0 ? 0 : began.duration(to: .now).seconds / Double(drilled) * Double(most - done)
        if !wasDrilled {
            fixture.environment.say("\(result), as in an earlier run")
        } else if left > 0 {
            fixture.environment.say(
                "\(done) of at most \(most) mutations are done; this may take up to \(left.asTime) more")
        }
    }

    /// Maps all items at the same time, and keeps their order.
    private static func sideBySide<Item: Sendable, Value: Sendable>(
        _ items: [Item], _ work: @escaping @Sendable (Item) async throws -> Value
    ) async throws -> [Value] {
        try await withThrowingTaskGroup(of: (Int, Value).self) { group in
            for (index, item) in items.enumerated() { group.addTask { (index, try await work(item)) } }
            return try await group.reduce(into: []) { $0.append($1) }.sorted { $0.0 < $1.0 }.map(\.1)
        }
    }
}
