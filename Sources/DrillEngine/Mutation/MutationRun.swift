import DrillManifest
import Evidence
import Foundation
import Runbooks
import Synchronization

/// Mutation testing for a runbook: runs a drill with an empty section, without its fault, and without each step.
///
/// The verdicts of these runs are saved, but apart from normal verdicts. They have two uses. The gate may require proof
/// that a drill fails with an empty section. And an interrupted mutation run can resume from them.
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
        /// The number of mutations that this process has run itself, without those that an earlier run has answered.
        var drilled = 0
        /// The total number of mutations to run, at most; it goes down when some of them turn out to be unnecessary.
        var most = 0
    }

    private let fixture: DrillFixture
    private let cases: [DrillCase]
    private let parts: Set<Part>
    private let run: CurrentRun
    private let earlier: EarlierMutations
    private let progress = Mutex(Progress())
    /// The verdict of each case with nothing altered; it is kept because the tests of several exemptions need it.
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

    /// Pairs each case with each selected control: the run as written, with an empty section, or without the fault.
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

    /// Finds out whether a step is needed, by running the cases one after another with that step left out.
    ///
    /// One failed case proves that the step is needed, so the remaining cases are not run.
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

    /// Finds out which exemptions of the cases, such as `skipRestart`, are really needed, by running without each one.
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

    /// Runs in advance the unchanged cases that the tests of the exemptions will need first.
    ///
    /// The test of an exemption compares a run without it to a run of the unchanged case. That unchanged verdict is
    /// cached, but only after its run has ended. All exemptions are tested at the same time, so without this
    /// preparation several tests could each run the same unchanged case.
    private func runFirstCasesAsWritten(of casesOfExemption: [Exemption: [DrillCase]]) async throws {
        var firstCases: Set<DrillCase> = []
        for (exemption, cases) in casesOfExemption {
            if let trial = exemption.trials(of: cases[0]).first { firstCases.insert(trial.asWritten) }
        }
        _ = try await Self.sideBySide(Array(firstCases)) { one in try await self.asWritten(one) }
    }

    /// Finds out whether an exemption is needed, by comparing runs without it to runs with it.
    ///
    /// The comparisons are made one after another, until one of them shows that the exemption is needed.
    private func result(of exemption: Exemption, in cases: [DrillCase]) async throws
        -> MutationReport.ExemptionResult
    {
        var result = MutationReport.ExemptionResult(exemption: exemption.name, cases: cases.map(\.name))
        var remaining = ArraySlice(cases.flatMap(exemption.trials))
        while result.finding != .needed, let trial = remaining.popFirst() {
            let verdictWithout = try await verdict(of: exemption, in: trial.without)
            let passedWithoutWarning = verdictWithout.result == .passed && verdictWithout.warnings == nil
            // A pass without a warning cannot be worse than the run with the exemption, so no comparison is needed.
            if passedWithoutWarning { continue }
            let verdictWith = try await asWritten(trial.asWritten)
            if let reason = exemption.need(in: verdictWithout, asWritten: verdictWith) {
                result.finding = .needed
                result.reason = reason
            } else if let reason = Self.whyUnproven(
                exemption, without: verdictWithout, asWritten: verdictWith)
            {
                result.finding = .unproven
                result.reason = reason
            }
        }
        progress.withLock { $0.most -= remaining.count }
        return result
    }

    /// Explains why two runs leave it unknown whether an exemption is needed; nil if they raise no doubt.
    ///
    /// - Parameters:
    ///   - without: The verdict of the run without the exemption.
    ///   - asWritten: The verdict of the run with the exemption.
    private static func whyUnproven(_ exemption: Exemption, without: Verdict, asWritten: Verdict) -> String? {
        guard without.result != .passed else { return nil }
        // A `mayDiffer` entry is also tested in the bad-night variants of its case. If a variant fails even with the
        // entry, it fails for another reason. So it raises no doubt about the entry.
        if case .mayDiffer = exemption, asWritten.badNight != nil, asWritten.result == .failed { return nil }
        return asWritten.result == .passed
            ? without.reason : "it does not pass as written: \(asWritten.reason)"
    }

    /// Returns the verdict of the unchanged case, and runs the case only if that verdict is not known yet.
    private func asWritten(_ one: DrillCase) async throws -> Verdict {
        if let cachedVerdict = unaltered.withLock({ $0[one] }) { return cachedVerdict }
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
        let blankVerdict = plan.naming(Verdict(drill: one.drill, case: one.name))
        let earlierVerdict = earlier.verdict(of: alteration, like: blankVerdict)
        let verdict: Verdict
        if let earlierVerdict {
            verdict = earlierVerdict
        } else {
            let ending = try await fixture.drill(plan, in: run) { caseRun in
                let scenario = try caseRun.system.scenario(of: one.plain)
                try await caseRun.play(alteration.applied(to: scenario))
            }
            verdict = ending.verdict
        }
        announce("\(plan.title): \(verdict.result.rawValue)", wasDrilled: earlierVerdict == nil)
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
