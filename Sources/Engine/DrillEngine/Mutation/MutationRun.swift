package import DrillLab
import DrillManifest
import Evidence
import Foundation
import Runbooks
import Synchronization

/// Mutation testing for a runbook: runs a drill with an empty section, without its fault, and without each step.
///
/// The verdicts of these runs are saved in a separate folder of the evidence, so that an interrupted test can resume.
/// The gate may read them too, as proof that a drill fails with an empty section.
package final class MutationRun: Sendable {
    /// The kinds of mutation.
    package enum Part: String, Sendable, CaseIterable {
        /// Runs the drill with an empty section.
        case empty
        /// Runs the drill without its fault.
        case fault
        /// Runs the section as written, and then once without each step.
        case steps
    }

    private struct Progress {
        /// The number of mutations that have a verdict, including verdicts from an earlier run.
        var done = 0
        /// The number of mutations that this process has run; reused verdicts do not count.
        var drilled = 0
        /// The total number of mutations to run, at most; it goes down when some of them turn out to be unnecessary.
        var maximumTotal = 0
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
    package init(_ fixture: DrillFixture, cases: [DrillCase], parts: Set<Part>, resumes: Bool) throws {
        self.fixture = fixture
        self.cases = cases
        self.parts = parts
        let store = fixture.environment.evidence.mutations
        run = CurrentRun(.controls, in: store)
        earlier = resumes ? EarlierMutations(in: store, madeWith: try fixture.digests()) : EarlierMutations()
    }

    /// Runs the controls, and then tests whether each step is needed.
    ///
    /// As many cases run at the same time as the host has room for.
    package func report() async throws -> MutationReport {
        guard let drill = cases.first?.drill else { throw DrillError("there is no case to mutate") }
        let controls = plannedControls()
        let casesOfStep = try casesByStep(of: drill)
        let stepRunCount = casesOfStep.values.map(\.count).reduce(0, +)
        progress.withLock { $0.maximumTotal = controls.count + stepRunCount }

        var report = MutationReport(drill: drill)
        report.controls = try await Self.sideBySide(controls) { mutation, one in
            try await self.result(ofControl: mutation, in: one)
        }
        // If a case does not pass as written, every step would seem to be needed. So the steps are not tested then.
        if report.passesAsWritten { report.steps = try await results(ofSteps: casesOfStep) }
        return report
    }

    private func results(ofSteps casesOfStep: [Step: [DrillCase]]) async throws -> [MutationReport.StepResult]
    {
        let stepsInOrder = casesOfStep.sorted { left, right in left.key.position < right.key.position }
        return try await Self.sideBySide(stepsInOrder) { step, cases in
            try await self.result(of: step, in: cases)
        }
    }

    private func plannedControls() -> [(mutation: Mutation, one: DrillCase)] {
        var mutations: [Mutation] = []
        // Testing the steps requires a case that passes as written, so that run is added too.
        if parts.contains(.steps) { mutations.append(.none) }
        if parts.contains(.empty) { mutations.append(.emptySection) }
        if parts.contains(.fault) { mutations.append(.faultOff) }
        return cases.flatMap { one in mutations.map { mutation in (mutation, one) } }
    }

    /// The result is empty if the steps are not to be tested.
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
        let verdict = try await mutation == .none ? verdictOfUnchanged(one) : verdict(of: mutation, in: one)
        return MutationReport.Control(mutation, of: one, verdict)
    }

    /// One failed case proves that the step is needed, so the remaining cases are not run.
    private func result(of step: Step, in cases: [DrillCase]) async throws -> MutationReport.StepResult {
        var verdicts: [Verdict] = []
        for one in cases {
            let verdict = try await verdict(of: Mutation.without(step), in: one)
            verdicts.append(verdict)
            if verdict.result == .failed { break }
        }
        let skippedRunCount = cases.count - verdicts.count
        progress.withLock { $0.maximumTotal -= skippedRunCount }
        return MutationReport.StepResult(step, without: verdicts)
    }

    /// Finds out which exemptions are really needed, by running the cases without each one.
    ///
    /// The results are sorted by the name of their first case, and then by the name of the exemption.
    package func exemptions() async throws -> [MutationReport.ExemptionResult] {
        let casesOfExemption = try casesByExemption()
        let runCount = Self.maximumRunCount(toTest: casesOfExemption)
        progress.withLock { counts in counts.maximumTotal = counts.done + runCount }

        try await runBaselinesInAdvance(for: casesOfExemption)
        let results = try await Self.sideBySide(Array(casesOfExemption)) { exemption, cases in
            try await self.result(of: exemption, in: cases)
        }
        return results.sorted { left, right in
            (left.cases[0], left.exemption) < (right.cases[0], right.exemption)
        }
    }

    /// Each trial takes two runs, but the trials of one case share its unchanged run.
    private static func maximumRunCount(toTest casesOfExemption: [Exemption: [DrillCase]]) -> Int {
        let trials = casesOfExemption.flatMap { exemption, cases in cases.flatMap(exemption.trials) }
        let unchangedCases = Set(trials.map(\.asWritten))
        return trials.count + unchangedCases.count
    }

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

    /// Caches the verdicts of some unchanged cases, which several parallel trials would otherwise each start.
    private func runBaselinesInAdvance(for casesOfExemption: [Exemption: [DrillCase]]) async throws {
        // Take only the first case of each setting. Its test may end after that case, and never need the others.
        var firstCases: Set<DrillCase> = []
        for (exemption, cases) in casesOfExemption {
            if let trial = exemption.trials(of: cases[0]).first { firstCases.insert(trial.asWritten) }
        }
        _ = try await Self.sideBySide(Array(firstCases)) { one in try await self.verdictOfUnchanged(one) }
    }

    private func result(of exemption: Exemption, in cases: [DrillCase]) async throws
        -> MutationReport.ExemptionResult
    {
        var result = MutationReport.ExemptionResult(exemption: exemption.name, cases: cases.map(\.name))
        var remainingTrials = ArraySlice(cases.flatMap(exemption.trials))
        while let trial = remainingTrials.popFirst() {
            guard let outcome = try await reasonToKeep(exemption, in: trial) else { continue }
            result.finding = outcome.finding
            result.reason = outcome.reason
            // One case that needs the setting is enough, so the remaining cases are not run.
            if outcome.finding == .needed { break }
        }
        let skippedRunCount = remainingTrials.count
        progress.withLock { $0.maximumTotal -= skippedRunCount }
        return result
    }

    /// Returns the finding `needed` or `unproven` with its reason; nil if this case does not need the exemption.
    private func reasonToKeep(_ exemption: Exemption, in trial: Exemption.Trial) async throws
        -> (finding: MutationReport.StepResult.Need, reason: String)?
    {
        let withoutSetting = try await verdict(of: exemption, in: trial.without)
        if withoutSetting.result == .passed { return nil }

        let withSetting = try await verdictOfUnchanged(trial.asWritten)
        if let reason = exemption.need(in: withoutSetting, asWritten: withSetting) {
            return (.needed, reason)
        }
        if let reason = Self.whyUnproven(exemption, without: withoutSetting, asWritten: withSetting) {
            return (.unproven, reason)
        }
        return nil
    }

    /// Explains why a trial was inconclusive; nil if it was conclusive, and the exemption can be removed.
    ///
    /// Call it only after ``Exemption/need(in:asWritten:)`` has returned nil.
    private static func whyUnproven(_ exemption: Exemption, without: Verdict, asWritten: Verdict) -> String? {
        if without.result == .passed { return nil }
        // Here `without` is unproven, and its reason says why.
        if asWritten.result == .passed { return without.reason }
        // A `mayDiffer` entry is tried in every bad-night variant, even in one that fails with the entry in place. Such
        // a variant is no reason to keep the entry, so report nothing.
        let isVariantThatFailsAnyway = asWritten.badNight != nil && asWritten.result == .failed
        if case .mayDiffer = exemption, isVariantThatFailsAnyway { return nil }
        return "it does not pass as written: \(asWritten.reason)"
    }

    private func verdictOfUnchanged(_ one: DrillCase) async throws -> Verdict {
        if let cachedVerdict = unaltered.withLock({ $0[one] }) { return cachedVerdict }
        let verdict = try await verdict(of: Mutation.none, in: one)
        unaltered.withLock { $0[one] = verdict }
        return verdict
    }

    /// Runs a case with one alteration, unless an earlier run already has its verdict.
    private func verdict(of alteration: some Alteration, in one: DrillCase) async throws -> Verdict {
        let plan = try plan(of: one, with: alteration)
        let plannedRun = plan.naming(Verdict(drill: one.drill, case: one.name))
        if let earlierVerdict = earlier.verdict(of: alteration, like: plannedRun) {
            announceReuse(of: earlierVerdict, titled: plan.title)
            return earlierVerdict
        }
        let ending = try await fixture.drill(plan, in: run) { caseRun in
            let scenario = try caseRun.lab.scenario(of: one.plain)
            try await caseRun.play(alteration.applied(to: scenario))
        }
        announceFinishedRun()
        return ending.verdict
    }

    private func plan(of one: DrillCase, with alteration: some Alteration) throws -> DrillPlan {
        var plan = try fixture.environment.plan(drill: one.drill, case: one.plain.name)
        plan.caseName = one.name
        plan.variant = one.variant
        alteration.apply(to: &plan)
        return plan
    }

    private func announceReuse(of verdict: Verdict, titled title: String) {
        guard !Task.isCancelled else { return }
        progress.withLock { $0.done += 1 }
        fixture.environment.say("\(title): \(verdict.result.rawValue), as in an earlier run")
    }

    private func announceFinishedRun() {
        // A mutation that Ctrl-C interrupted does not count as done.
        guard !Task.isCancelled else { return }
        let counts = progress.withLock { counts in
            counts.done += 1
            counts.drilled += 1
            return counts
        }
        let secondsPerMutation = began.duration(to: .now).seconds / Double(counts.drilled)
        let secondsLeft = secondsPerMutation * Double(counts.maximumTotal - counts.done)
        guard secondsLeft > 0 else { return }
        let doneSoFar = "\(counts.done) of at most \(counts.maximumTotal) mutations are done"
        fixture.environment.say("\(doneSoFar); this may take up to \(secondsLeft.asTime) more")
    }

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
