import DrillManifest
package import Evidence
import Judges
import Machines
import Runbooks

/// Applies a project's change to the lab of its base while clients write; each verdict has a sandbox of its own.
///
/// Although the lab is built from the base, the verdicts are evidence about the files of the changed project.
package struct ChangeRun: Sendable {
    private let change: any AppliedChange
    private let jobs: any ScheduledJobs
    private let fixture: DrillFixture
    private let study: BaseStudy
    /// A drill's case that restores the lab's data before the change is applied; nil if none was asked for.
    private let restore: RestoreFirst?
    /// The title of the runbook section that each drill follows, by the drill's name.
    private let sections: [String: String]

    /// Builds the base's lab, unless the cache has it.
    package init(
        _ change: some AppliedChange, of project: DrillEnvironment, on base: DrillEnvironment,
        jobs: any ScheduledJobs, after first: DrillCase? = nil
    ) async throws {
        self.change = change
        self.jobs = jobs
        if let first {
            restore = RestoreFirst(
                one: first, plan: try await base.judgedPlan(drill: first.drill, case: first.name))
        } else {
            restore = nil
        }
        let rows =
            (try? RecoveryMap(contentsOf: project.checkout.recoveryMap).rows(profile: project.profile.name))
            ?? []
        sections = Dictionary(rows.map { ($0.drill, $0.section) }) { $1 }
        let commit = await Commit(of: project.checkout)
        var fixture = try await Reporter.shared.showingPreparation(
            of: "the base", logged: BuildLog(in: base.cache).path
        ) {
            try await base.prepare()
        }
        fixture.subject = project
        fixture.preparedAt = commit
        self.fixture = fixture
        study = try BaseStudy(
            of: fixture, jobs: jobs, mayReboot: change.rules.skipRestart == nil,
            label: CaseLabel(.apply, drill: Verdict.applySuite, name: Verdict.applyCase, say: project.say))
    }

    /// Whether this host can run `count` more sandboxes of the lab, in addition to those that run now.
    package func hasRoom(forSandboxes count: Int) async -> Bool {
        (try? await fixture.builder.hasRoom(for: count, of: fixture.checkpoint)) == true
    }

    /// Applies the change, or a variant of it, and writes the verdict.
    ///
    /// - Throws: An error if the base's lab could not be restored.
    package func verdict(on variant: Verdict.ChangeVariant? = nil, in run: CurrentRun) async throws -> Verdict
    {
        let changeCase = ChangeCase(afterDrill: restore?.one.drill, variant: variant)
        let label = CaseLabel(changeCase, base: change.base, say: fixture.subject.say)
        // To save time, a second sandbox measures the unchanged base while the change is applied. That is not possible if
        // a drill runs before the change, because the base's quiet runs are then needed from the start.
        let studiesBeside = await hasRoom(forSandboxes: 2) && restore == nil
        let knownBase = try await studiesBeside ? nil : studyBase(in: .queue)
        return try await fixture.inFreshLab(label, in: run) { sandbox, draft in
            var draft = draft
            draft.keepsLab = fixture.holdsFailedLabs(of: run)
            return try await CheckRun.run(
                label, on: fixture.environment.profile.system(in: sandbox), draft: draft,
                quietRuns: study.quietRuns, recordings: fixture.subject.settings.recordings,
                round: restore == nil ? .only : .second
            ) {
                try await play(variant, in: $0, knowing: knownBase)
            }
        }.verdict
    }

    private func studyBase(in place: QuietRuns.Place) async throws -> UnchangedLab {
        try await Reporter.shared.showingPreparation(of: "the base") { try await study.result(in: place) }
    }

    /// Reviews the change, applies it, and runs the checks that follow.
    ///
    /// A variant has two steps: it applies the change, and then applies it again or reverts it. Only the second step is
    /// judged here, because the run without a variant judges the first one.
    ///
    /// - Parameter knownBase: What the base does without the change; if nil, a second sandbox measures that meanwhile.
    private func play(
        _ variant: Verdict.ChangeVariant?, in checks: CheckRun, knowing knownBase: UnchangedLab?
    )
        async throws
    {
        try await change.review(in: checks)
        guard await checks.holds else { return await checks.note("Nothing was applied.") }
        async let measuredBase = knownBase == nil ? studyBase(in: .beside) : knownBase
        try await checks.runner.run([
            BeginChange(change: change, sections: sections, keepsDeclarations: variant != .appliedTwice),
            OfferPackages(change: change, fixture: fixture),
        ])
        let answersAfterRestore = try await restoreFirst(in: checks, knowing: knownBase)
        try await checks.runner.run(preparation(for: variant) + [StartClients()])
        let judgedChange = variant == .takenBack ? change.reverted : change
        let changedLab = try judgedChange.changedSystem(in: checks.system.sandbox)
        try await checks.runner.run(
            [Apply(change: judgedChange, timings: fixture.subject.timings)], on: changedLab)

        if knownBase == nil { checks.say("waiting for the sandbox that runs the base without the change") }
        guard let unchanged = try await measuredBase else { return }
        let expectedAnswers = answersAfterRestore ?? unchanged.specification
        // `KeepRunning` waits until each restarted service has run for 30 s. The survey and the login come before it, so
        // that they use this time.
        var phases: [any Phase] = [
            AddUnchangedLab(base: unchanged), SurveyChange(change: judgedChange), LogIn(change: judgedChange),
            KeepRunning(change: judgedChange), ReadBack(),
        ]
        if variant != .appliedTwice {
            phases += [
                Ask(base: expectedAnswers, isEarly: true), RunJobs(jobs: jobs),
                RebootOrSurvey(change: judgedChange),
                Ask(base: expectedAnswers),
            ]
        }
        try await checks.runner.run(phases, on: changedLab)
    }

    /// Returns the phases that run before the step that is judged: the first survey and, in a variant, the change itself.
    ///
    /// A change that is applied twice is compared with the lab after the first time. A reverted one is compared with
    /// the base.
    private func preparation(for variant: Verdict.ChangeVariant?) -> [any Phase] {
        let applyFirst = ApplyFirst(change: change, timings: fixture.subject.timings)
        let survey = SurveyBase(change: change)
        return switch variant {
        case nil: [survey]
        case .appliedTwice: [applyFirst, survey]
        case .takenBack: [survey, applyFirst]
        }
    }

    /// Runs the drill that restores data before the change, and then records how the lab answers clients' requests.
    ///
    /// With the restored data, the lab may serve other pages than the base. So these answers replace those of the base.
    ///
    /// - Returns: The answers, or why they are not known. Nil if there is no such drill, or the lab cannot be asked.
    private func restoreFirst(in checks: CheckRun, knowing unchanged: UnchangedLab?) async throws -> Result<
        Specification, Objection
    >? {
        guard let restore, let unchanged else { return nil }
        try await checks.runner.run([SurveyBase(change: change), restore])
        guard let system = checks.system as? any QuestionedSystem else { return nil }
        return try await .ofBase {
            var restoredAnswers = try await Specification(of: system, surveyedAs: system.settledSurvey())
            restoredAnswers.leaveOutWhatVaries(in: try unchanged.specification.get())
            return restoredAnswers
        }
    }
}
