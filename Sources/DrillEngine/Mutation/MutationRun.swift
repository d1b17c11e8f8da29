import DrillManifest
import Evidence
import Foundation
import Runbooks
import Synchronization

/// Mutation testing for a runbook: runs a drill with an empty section, without its fault, and without each step.
///
/// The evidence is stored apart from normal verdicts. The gate may require the verdict of the empty section, and an
/// interrupted run can resume from this evidence.
public final class MutationRun: Sendable {
    /// The kinds of mutation.
    public enum Part: String, Sendable, CaseIterable {
        /// Runs the drill with an empty section.
        case empty
        /// Runs the drill without its fault.
        case fault
        /// Runs the section as written, and then once without each step.
        case steps
    }

    /// The counts for the progress messages.
    private struct Progress {
        /// The number of mutations that have a verdict, including verdicts from an earlier run.
        var done = 0
        /// The number of mutations that were really run.
        var drilled = 0
        /// The largest number of mutations that may be needed in total.
        var most = 0
    }

    private let fixture: DrillFixture
    private let cases: [DrillCase]
    private let parts: Set<Part>
    private let run: CurrentRun
    private let earlier: EarlierMutations
    private let progress = Mutex(Progress())
    /// The verdict of each unchanged case, kept because several exemptions are compared with it.
    private let unaltered = Mutex<[DrillCase: Verdict]>([:])
    private let began = ContinuousClock.now

    /// Prepares the mutations of some cases of one drill.
    ///
    /// If `resumes` is true, a mutation that has a verdict from an earlier run is not run again.
    public init(_ fixture: DrillFixture, cases: [DrillCase], parts: Set<Part>, resumes: Bool) throws {
        self.fixture = fixture
        self.cases = cases
        self.parts = parts
        let store = fixture.environment.evidence.mutations
        run = CurrentRun(.controls, in: store)
        earlier = resumes ? EarlierMutations(in: store, madeWith: try fixture.digests()) : EarlierMutations()
    }

    /// Runs all mutations, as many at the same time as the host has room for.
    public func report() async throws -> MutationReport {
        guard let drill = cases.first?.drill else { throw DrillError("there is no case to mutate") }
        let controls = plannedControls()
        let casesOfStep = try casesByStep(of: drill)
        let stepRunCount = casesOfStep.values.map(\.count).reduce(0, +)
        progress.withLock { $0.most = controls.count + stepRunCount }

        var report = MutationReport(drill: drill)
        report.controls = try await Self.sideBySide(controls) { mutation, one in
            try await self.result(ofControl: mutation, in: one)
        }
        // If a case does not pass as written, every step would seem to be needed. So the steps are not tested then.
        let unchangedRuns = report.controls.filter { $0.mutation == Mutation.none.name }
        guard unchangedRuns.allSatisfy(\.asExpected) else { return report }

        let stepsInOrder = casesOfStep.sorted { left, right in left.key.position < right.key.position }
        report.steps = try await Self.sideBySide(stepsInOrder) { step, cases in
            try await self.result(of: step, in: cases)
        }
        return report
    }

    /// Pairs each case with each selected mutation whose correct verdict is known in advance.
    private func plannedControls() -> [(mutation: Mutation, one: DrillCase)] {
        var mutations: [Mutation] = []
        if parts.contains(.steps) { mutations.append(.none) }
        if parts.contains(.empty) { mutations.append(.emptySection) }
        if parts.contains(.fault) { mutations.append(.faultOff) }
        return cases.flatMap { one in mutations.map { mutation in (mutation, one) } }
    }

    /// Returns each step with the cases that run it; the result is empty if the steps are not to be tested.
    private func casesByStep(of drill: String) throws -> [Step: [DrillCase]] {
        guard parts.contains(.steps) else { return [:] }
        var casesOfStep: [Step: [DrillCase]] = [:]
        for one in cases {
            let section = try fixture.environment.plan(drill: drill, case: one.name).section
            for step in section.steps { casesOfStep[step, default: []].append(one) }
        }
        return casesOfStep
    }

    private func result(ofControl mutation: Mutation, in one: DrillCase) async throws
        -> MutationReport.Control
    {
        let verdict = try await mutation == .none ? asWritten(one) : verdict(of: mutation, in: one)
        return MutationReport.Control(mutation, of: one, verdict)
    }

    /// Runs the cases one after another without a step, and stops at the first case that fails.
    private func result(of step: Step, in cases: [DrillCase]) async throws -> MutationReport.StepResult {
        var verdicts: [Verdict] = []
        for one in cases {
            let verdict = try await verdict(of: Mutation.without(step), in: one)
            verdicts.append(verdict)
            if verdict.result == .failed { break }
        }
        progress.withLock { $0.most -= cases.count - verdicts.count }
        return MutationReport.StepResult(step, without: verdicts)
    }

    /// Tests for each exemption of the cases whether it is needed.
    package func exemptions() async throws -> [MutationReport.ExemptionResult] {
        let casesOfExemption = try casesByExemption()
        let trials = casesOfExemption.flatMap { exemption, cases in cases.flatMap(exemption.trials) }
        let unchangedRunCount = Set(trials.map(\.asWritten)).count
        progress.withLock { counts in counts.most = counts.done + trials.count + unchangedRunCount }

        try await runFirstCasesAsWritten(of: casesOfExemption)
        let results = try await Self.sideBySide(Array(casesOfExemption)) { exemption, cases in
            try await self.result(of: exemption, in: cases)
        }
        return results.sorted { left, right in
            (left.cases[0], left.exemption) < (right.cases[0], right.exemption)
        }
    }

    /// Returns each exemption with the cases that it applies to.
    private func casesByExemption() throws -> [Exemption: [DrillCase]] {
        var casesOfExemption: [Exemption: [DrillCase]] = [:]
        for one in cases {
            let section = try fixture.environment.plan(drill: one.drill, case: one.name).section
            for exemption in Exemption.all(of: one, following: section) {
                casesOfExemption[exemption, default: []].append(one)
            }
        }
        return casesOfExemption
    }

    /// Runs the unchanged case of each exemption's first trial, and keeps its verdict.
    ///
    /// The exemptions are then tested at the same time. Without this step, several of them could run the same case.
    private func runFirstCasesAsWritten(of casesOfExemption: [Exemption: [DrillCase]]) async throws {
        var firstCases: Set<DrillCase> = []
        for (exemption, cases) in casesOfExemption {
            if let trial = exemption.trials(of: cases[0]).first { firstCases.insert(trial.asWritten) }
        }
        _ = try await Self.sideBySide(Array(firstCases)) { one in try await self.asWritten(one) }
    }

    /// Runs the trials of an exemption one after another, and stops at the first trial that needs the exemption.
    private func result(of exemption: Exemption, in cases: [DrillCase]) async throws
        -> MutationReport.ExemptionResult
    {
        var result = MutationReport.ExemptionResult(exemption: exemption.name, cases: cases.map(\.name))
        var remaining = ArraySlice(cases.flatMap(exemption.trials))
        while result.finding != .needed, let trial = remaining.popFirst() {
            let without = try await verdict(of: exemption, in: trial.without)
            let passedWithoutWarning = without.result == .passed && without.warnings == nil
            if passedWithoutWarning { continue }
            let written = try await asWritten(trial.asWritten)
            if let reason = exemption.need(in: without, asWritten: written) {
                result.finding = .needed
                result.reason = reason
            } else if let reason = Self.whyUnproven(exemption, without: without, asWritten: written) {
                result.finding = .unproven
                result.reason = reason
            }
        }
        progress.withLock { $0.most -= remaining.count }
        return result
    }

    /// Explains why a trial leaves it unknown whether an exemption is needed; nil if the trial raises no doubt.
    private static func whyUnproven(_ exemption: Exemption, without: Verdict, asWritten: Verdict) -> String? {
        guard without.result != .passed else { return nil }
        // A bad-night variant that also fails with the `mayDiffer` entry says nothing about the entry, and is ignored.
        if case .mayDiffer = exemption, asWritten.badNight != nil, asWritten.result == .failed { return nil }
        return asWritten.result == .passed
            ? without.reason : "it does not pass as written: \(asWritten.reason)"
    }

    /// Returns the verdict of the unchanged case, and runs the case only if that verdict is not known yet.
    private func asWritten(_ one: DrillCase) async throws -> Verdict {
        if let known = unaltered.withLock({ $0[one] }) { return known }
        let verdict = try await verdict(of: Mutation.none, in: one)
        unaltered.withLock { $0[one] = verdict }
        return verdict
    }

    /// Runs a case with an alteration, unless an earlier run has already given the verdict.
    private func verdict(of alteration: some Alteration, in one: DrillCase) async throws -> Verdict {
        var plan = try fixture.environment.plan(drill: one.drill, case: one.plain.name)
        plan.caseName = one.name
        plan.variant = one.variant
        alteration.apply(to: &plan)
        let blank = plan.naming(Verdict(drill: one.drill, case: one.name))
        let known = earlier.verdict(of: alteration, like: blank)
        let verdict: Verdict
        if let known {
            verdict = known
        } else {
            let ending = try await fixture.drill(plan, in: run) { caseRun in
                let scenario = try caseRun.system.scenario(of: one.plain)
                try await caseRun.play(alteration.applied(to: scenario))
            }
            verdict = ending.verdict
        }
        announce("\(plan.title): \(verdict.result.rawValue)", wasDrilled: known == nil)
        return verdict
    }

    /// Counts a finished mutation, and tells the user how long the remaining ones may take.
    private func announce(_ result: String, wasDrilled: Bool) {
        // A mutation that Ctrl-C interrupted does not count as done.
        guard !Task.isCancelled else { return }
        let counts = progress.withLock { counts in
            counts.done += 1
            if wasDrilled { counts.drilled += 1 }
            return counts
        }
        guard wasDrilled else { return fixture.environment.say("\(result), as in an earlier run") }
        let secondsPerMutation = began.duration(to: .now).seconds / Double(counts.drilled)
        let secondsLeft = secondsPerMutation * Double(counts.most - counts.done)
        guard secondsLeft > 0 else { return }
        fixture.environment.say(
            "\(counts.done) of at most \(counts.most) mutations are done; this may take up to \(secondsLeft.asTime) more"
        )
    }

    /// Calls `work` for all items at the same time, and returns the results in the order of the items.
    private static func sideBySide<Item: Sendable, Value: Sendable>(
        _ items: [Item], _ work: @escaping @Sendable (Item) async throws -> Value
    ) async throws -> [Value] {
        try await withThrowingTaskGroup(of: (index: Int, value: Value).self) { group in
            for (index, item) in items.enumerated() {
                group.addTask { (index, try await work(item)) }
            }
            var results: [(index: Int, value: Value)] = []
            for try await result in group { results.append(result) }
            results.sort { left, right in left.index < right.index }
            return results.map(\.value)
        }
    }
}
