import Basics
import DrillEngine
import DrillLab
import DrillManifest
import Evidence
import JobWatching
import Judges
import Machines
import Questions
import Runbooks

/// Applies a project's change to the lab of its base, while clients write to that lab.
///
/// Although the lab is built from the base, the verdicts are evidence about the files of the changed project.
struct ChangeRun: Sendable {
    @Indirect private var change: ProfileChange
    private let jobs: LabJobs
    @Indirect private var fixture: DrillFixture
    @Indirect private var study: BaseStudy
    /// A drill's case that restores the lab's data before the change is applied; nil if none was asked for.
    @Indirect private var restore: RestoreFirst?
    /// The title of the runbook section that each drill follows, by the drill's name.
    private let sections: [String: String]
    /// The steps of a fidelity gate that make the change; nil if the change applies itself.
    private var steps: GateSteps?
    /// Whether a change of some apps gets the reboot and all jobs too, as it does in a bad night.
    var needsAllChecks = false

    /// Prepares to apply a change, and builds the base's lab unless the cache has it.
    init(
        _ change: ProfileChange, of project: DrillEnvironment, on base: DrillEnvironment,
        after restoringCase: DrillCase? = nil
    ) async throws {
        self.change = change
        jobs = LabJobs(of: change.before)
        restore = try await Self.restorePhase(for: restoringCase, in: base)
        sections = Self.sectionTitlesByDrill(in: project)
        let fixture = try await Self.prepareLab(of: base, toJudge: project)
        self.fixture = fixture
        let label = CaseLabel(.apply, drill: Verdict.applySuite, name: Verdict.applyCase, say: project.say)
        study = BaseStudy(of: fixture, label: label)
    }

    /// Prepares to judge what the steps of a fidelity gate do to the lab of `fixture`.
    init(
        _ change: ProfileChange, madeBy steps: GateSteps, on fixture: DrillFixture,
        label: CaseLabel
    ) {
        self.change = change
        self.steps = steps
        self.fixture = fixture
        jobs = LabJobs(of: change.before)
        restore = nil
        sections = [:]
        study = BaseStudy(of: fixture, label: label)
    }

    private static func restorePhase(for drillCase: DrillCase?, in base: DrillEnvironment) async throws
        -> RestoreFirst?
    {
        guard let drillCase else { return nil }
        let plan = try await base.judgedPlan(drill: drillCase.drill, case: drillCase.name)
        return RestoreFirst(one: drillCase, plan: plan)
    }

    /// The result is empty if the map cannot be read.
    private static func sectionTitlesByDrill(in project: DrillEnvironment) -> [String: String] {
        let map = try? RecoveryMap(contentsOf: project.checkout.recoveryMap)
        let rows = map?.rows(profile: project.profile.name) ?? []
        return Dictionary(rows.map { ($0.drill, $0.section) }) { _, last in last }
    }

    private static func prepareLab(of base: DrillEnvironment, toJudge project: DrillEnvironment) async throws
        -> DrillFixture
    {
        var fixture = try await Reporter.shared.showingPreparation(
            of: "the base", logged: BuildLog(in: base.cache).path
        ) {
            try await base.prepare()
        }
        fixture.subject = project
        return fixture
    }

    /// Applies the change, or a variant of it, and writes the verdict.
    ///
    /// - Throws: An error if the base's lab could not be restored.
    func verdict(on variant: Verdict.ChangeVariant? = nil, in run: CurrentRun) async throws -> Verdict {
        let changeCase = ChangeCase(afterDrill: restore?.one.drill, variant: variant)
        let label = CaseLabel(changeCase, base: change.base, say: fixture.subject.say)
        return try await ending(of: variant, labelled: label, in: run).verdict
    }

    /// Does the same for a case with this label, and also returns its evidence.
    func ending(of variant: Verdict.ChangeVariant? = nil, labelled label: CaseLabel, in run: CurrentRun)
        async throws -> DrillFixture.Ending
    {
        let knownBase = try await studyBaseFirstIfNeeded()
        // Measuring the base usually takes longer than applying the change. So start measuring now, in the background.
        let pendingBase = Task { try await studyBaseBeside(unlessKnown: knownBase) }
        return try await pendingBase.endingAfter {
            try await fixture.inFreshLab(label, in: run) { sandbox, draft in
                var draft = draft
                draft.keepsLab = fixture.holdsFailedLabs(of: run)
                return try await CheckRun.run(
                    label, on: fixture.environment.profile.system(in: sandbox), draft: draft,
                    quietRuns: study.quietRuns, recordings: fixture.subject.settings.recordings,
                    round: restore == nil ? .only : .second, hasClients: true
                ) { checks in
                    try await play(variant, in: checks, knowing: knownBase, awaiting: pendingBase)
                }
            }
        }
    }

    /// Returns nil if a second sandbox can measure the base while the change is being applied.
    private func studyBaseFirstIfNeeded() async throws -> BaseMeasurements? {
        // Measuring in parallel saves time, but a restore before the change needs the measurements at once.
        if restore == nil, (try? await fixture.builder.hasRoom(for: 2, of: fixture.checkpoint)) == true {
            return nil
        }
        return try await studyBase(in: .queue)
    }

    private func studyBaseBeside(unlessKnown knownBase: BaseMeasurements?) async throws -> BaseMeasurements {
        if let knownBase { return knownBase }
        return try await studyBase(in: .beside)
    }

    private func studyBase(in place: QuietRuns.Place) async throws -> BaseMeasurements {
        try await Reporter.shared.showingPreparation(of: "the base") { try await study.result(in: place) }
    }

    /// Reviews the change, applies it, and runs the checks that follow.
    ///
    /// - Parameters:
    ///   - knownBase: The measurements of the lab without the change, if they were taken in advance; otherwise nil.
    ///   - pendingBase: Delivers those measurements in both situations. It is awaited only after the change is applied.
    private func play(
        _ variant: Verdict.ChangeVariant?, in checks: CheckRun, knowing knownBase: BaseMeasurements?,
        awaiting pendingBase: Task<BaseMeasurements, any Error>
    )
        async throws
    {
        if steps == nil { try await change.review(in: checks) }
        guard await checks.holds else { return await checks.note("Nothing was applied.") }
        let runner = checks.runner
        try await runner.run([
            BeginChange(change: change, sections: sections, keepsDeclarations: variant != .appliedTwice),
            OfferPackages(change: change, fixture: fixture),
        ])
        let answersAfterRestore = try await restoreFirst(in: checks, knowing: knownBase)
        // A login may write to the lab, so it comes before the first survey.
        let hasLogins = !change.before.manifest.logins.isEmpty && restore == nil
        let oldSessions = hasLogins ? try await checks.system.beginSessions() : nil
        try await runner.run(preparation(for: variant) + [ReadWorkloads(change: change), StartClients()])

        let change = variant == .takenBack ? change.reverted : change
        let changedLab = try change.changedSystem(in: checks.system.sandbox)
        func run(_ phases: any Phase...) async throws { try await runner.run(phases, on: changedLab) }
        try await run(ApplyChange(change: change, timings: fixture.subject.timings, steps: steps))

        let base = try await pendingBase.cancellableValue
        try await run(AddBaseMeasurements(base: base), SurveyChange(change: change))
        if await runner.record.hasLostData { return try await run(ReadBack()) }
        try await run(ChoosePlan(mayBeFast: !needsAllChecks))
        let answers = answersAfterRestore ?? base.specification
        let askEarly = Ask(base: answers, isEarly: true)
        let planned = await PlannedChecks(
            runner.record.change?.plan ?? .full, of: change, jobs: RunJobs(jobs: jobs), ask: askEarly)
        try await run(LogIn(change: change), TryWorkloads(change: change))
        guard variant != .appliedTwice else { return try await run(planned.watch, ReadBack()) }

        try await run(askEarly, EarlyAnswer(open: planned.names), planned.watch, ReadBack(), ExplainRows())
        if await runner.record.hasLostData { return try await run(Ask(base: answers)) }
        try await runner.run(planned.jobsAndRestart, on: changedLab)
        try await run(TryWorkloads(change: change, isAfterRestart: true), askEarly, planned.watchPods)
        try await run(SurveyAgain(change: change), Ask(base: answers))
        guard await runner.record.change?.appliesNothing != true else { return }
        // The base would have to be visited after the restore, where that could delete what the change must keep.
        guard restore == nil else {
            await checks.note("With --after, no form is sent, and the `logins` are not tried.")
            return try await run(
                RotateLeases(change: change, base: try? answers.get()), RunHooksLeftOut(change: change))
        }
        try await run(
            Visit(like: base.visit, oldSessions: oldSessions),
            RotateLeases(change: change, base: try? answers.get()), RunHooksLeftOut(change: change))
    }

    /// Returns the phases that take the survey with which the lab is later compared.
    private func preparation(for variant: Verdict.ChangeVariant?) -> [any Phase] {
        let applyFirst = ApplyFirst(change: change, timings: fixture.subject.timings)
        let survey = SurveyBase(change: change)
        return switch variant {
        case nil: [survey]
        // The caller will apply the change a second time, which must alter nothing. So survey between the two times.
        case .appliedTwice: [applyFirst, survey]
        // Survey before the change, because reverting it must bring the lab back to that state.
        case .takenBack: [survey, applyFirst]
        }
    }

    /// Restores a backup with a drill if the user wants that, and records the answers again, which the data may alter.
    ///
    /// - Parameter unchanged: The measurements of the base, which are always given if the user wants a restore.
    /// - Returns: The new answers, or why they are unknown. Nil without a restore, or if the lab takes no requests.
    private func restoreFirst(in checks: CheckRun, knowing unchanged: BaseMeasurements?) async throws
        -> Result<
            Specification, Objection
        >?
    {
        guard let restoringDrill = restore, let unchanged else { return nil }
        try await checks.runner.run([SurveyBase(change: change), restoringDrill])
        let system = checks.system
        return try await .catchingAsUnproven {
            var restoredAnswers = try await Specification(of: system, surveyedAs: system.settledSurvey())
            // Answers that vary by themselves in the base, for example at each boot, cannot be compared.
            restoredAnswers.leaveOutWhatVaries(in: try unchanged.specification.get())
            return restoredAnswers
        }
    }
}
