import DrillManifest
import Evidence
import Foundation
import Runbooks
import Synchronization

/// Mutation testing for a runbook: drills one section empty, without its fault, and without each of its steps.
///
/// Its evidence is stored separately. The gate may require the empty section's verdict, and a stopped run can resume.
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
    /// The verdict of each case as written, which several exemptions may ask for.
    private let unaltered = Mutex<[DrillCase: Verdict]>([:])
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
        let mutants = cases.flatMap { one in
            controls.filter { part, _ in parts.contains(part) }.map { _, mutation in (mutation, one) }
        }
        var casesOfStep: [Step: [DrillCase]] = [:]
        for one in cases where parts.contains(.steps) {
            for step in try fixture.environment.plan(drill: drill, case: one.name).section.steps {
                casesOfStep[step, default: []].append(one)
            }
        }
        progress.withLock { $0.most = casesOfStep.values.reduce(mutants.count) { $0 + $1.count } }

        var report = MutationReport(drill: drill)
        report.controls = try await Self.sideBySide(mutants) { mutation, one in
            let verdict =
                try await mutation == .none ? self.asWritten(one) : self.verdict(of: mutation, in: one)
            return MutationReport.Control(mutation, of: one, verdict)
        }
        // Every step would seem needed by a case that fails anyway.
        guard report.controls.allSatisfy({ $0.asExpected || $0.mutation != Mutation.none.name }) else {
            return report
        }
        let stepsInOrder = casesOfStep.sorted { $0.key.position < $1.key.position }
        report.steps = try await Self.sideBySide(stepsInOrder) { entry in
            try await self.result(of: entry.key, in: entry.value)
        }
        return report
    }

    /// Drills without a step, case after case, until one fails.
    private func result(of step: Step, in cases: [DrillCase]) async throws -> MutationReport.StepResult {
        var verdicts: [Verdict] = []
        for one in cases where verdicts.last?.result != .failed {
            verdicts.append(try await verdict(of: Mutation.without(step), in: one))
        }
        progress.withLock { $0.most -= cases.count - verdicts.count }
        return MutationReport.StepResult(step, without: verdicts)
    }

    /// Takes away each exemption of the cases in turn.
    package func exemptions() async throws -> [MutationReport.ExemptionResult] {
        var holders: [Exemption: [DrillCase]] = [:]
        for one in cases {
            let section = try fixture.environment.plan(drill: one.drill, case: one.name).section
            for exemption in Exemption.all(of: one, following: section) {
                holders[exemption, default: []].append(one)
            }
        }
        let trials = holders.flatMap { exemption, cases in cases.flatMap(exemption.trials) }
        progress.withLock { $0.most = $0.done + trials.count + Set(trials.map(\.asWritten)).count }
        let shared = Set(holders.compactMap { $0.key.trials(of: $0.value[0]).first?.asWritten })
        _ = try await Self.sideBySide(Array(shared)) { try await self.asWritten($0) }
        return try await Self.sideBySide(Array(holders)) { try await self.result(of: $0.key, in: $0.value) }
            .sorted { ($0.cases[0], $0.exemption) < ($1.cases[0], $1.exemption) }
    }

    /// Drills without an exemption, until one run needs it.
    private func result(of exemption: Exemption, in cases: [DrillCase]) async throws
        -> MutationReport.ExemptionResult
    {
        var result = MutationReport.ExemptionResult(exemption: exemption.name, cases: cases.map(\.name))
        var trials = cases.flatMap(exemption.trials)[...]
        while result.finding != .needed, let trial = trials.popFirst() {
            let without = try await verdict(of: exemption, in: trial.without)
            guard without.result != .passed || without.warnings != nil else { continue }
            let written = try await asWritten(trial.asWritten)
            if let reason = exemption.need(in: without, asWritten: written) {
                result.finding = .needed
                result.reason = reason
            } else if without.result != .passed {
                // This bad night also fails with the entry, so it cannot show whether the entry is needed.
                if case .mayDiffer = exemption, written.badNight != nil, written.result == .failed {
                    continue
                }
                result.finding = .unproven
                result.reason =
                    written.result == .passed
                    ? without.reason : "it does not pass as written: \(written.reason)"
            }
        }
        progress.withLock { $0.most -= trials.count }
        return result
    }

    private func asWritten(_ one: DrillCase) async throws -> Verdict {
        if let known = unaltered.withLock({ $0[one] }) { return known }
        let verdict = try await verdict(of: Mutation.none, in: one)
        unaltered.withLock { $0[one] = verdict }
        return verdict
    }

    private func verdict(of alteration: some Alteration, in one: DrillCase) async throws -> Verdict {
        var plan = try fixture.environment.plan(drill: one.drill, case: one.plain.name)
        plan.caseName = one.name
        plan.variant = one.variant
        alteration.apply(to: &plan)
        let known = earlier.verdict(
            of: alteration, like: plan.naming(Verdict(drill: one.drill, case: one.name)))
        let verdict: Verdict
        if let known {
            verdict = known
        } else {
            verdict = try await fixture.drill(plan, in: run) { caseRun in
                try await caseRun.play(alteration.applied(to: caseRun.system.scenario(of: one.plain)))
            }.verdict
        }
        announce("\(plan.title): \(verdict.result.rawValue)", wasDrilled: known == nil)
        return verdict
    }

    private func announce(_ result: String, wasDrilled: Bool) {
        // A mutation that Ctrl-C interrupted does not count as done.
        guard !Task.isCancelled else { return }
        let (done, drilled, most) = progress.withLock { counts in
            counts.done += 1
            if wasDrilled { counts.drilled += 1 }
            return counts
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
            let results: [(Int, Value)] = try await group.reduce(into: []) { all, result in all.append(result)
            }
            return results.sorted { left, right in left.0 < right.0 }.map(\.1)
        }
    }
}
