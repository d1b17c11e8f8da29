import DrillManifest
package import Evidence
import Judges
import Machines
import Runbooks

/// Applies a project's change to the lab of its base while clients write; each verdict has a sandbox of its own.
///
/// The evidence is the changed project's, and is bound to its files.
package struct ChangeRun: Sendable {
    private let change: any AppliedChange
    private let jobs: any ScheduledJobs
    private let fixture: DrillFixture
    private let study: BaseStudy
    /// The case that comes before the change.
    private let restore: RestoreFirst?
    /// The title of the section that each drill follows.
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

    /// Whether this host can run so many sandboxes of the lab at once, beside all that runs now.
    package func hasRoom(forSandboxes count: Int) async -> Bool {
        (try? await fixture.builder.hasRoom(for: count, of: fixture.checkpoint)) == true
    }

    /// Applies the change, or a variant of it, and writes the verdict.
    ///
    /// - Throws: An error if the base's lab could not be restored.
    package func verdict(on variant: Verdict.ChangeVariant? = nil, in run: CurrentRun) async throws -> Verdict
    {
        let one = ChangeCase(afterDrill: restore?.one.drill, variant: variant)
        let label = CaseLabel(one, base: change.base, say: fixture.subject.say)
        // A drill that comes first needs the base's quiet runs from its start.
        let studiesBeside = await hasRoom(forSandboxes: 2) && restore == nil
        let known = try await studiesBeside ? nil : studyBase(in: .queue)
        return try await fixture.inFreshLab(label, in: run) { sandbox, draft in
            var draft = draft
            draft.keepsLab = fixture.holdsFailedLabs(of: run)
            return try await CheckRun.run(
                label, on: fixture.environment.profile.system(in: sandbox), draft: draft,
                quietRuns: study.quietRuns, recordings: fixture.subject.settings.recordings,
                round: restore == nil ? .only : .second
            ) {
                try await play(variant, in: $0, knowing: known)
            }
        }.verdict
    }

    private func studyBase(in place: QuietRuns.Place) async throws -> UnchangedLab {
        try await Reporter.shared.showingPreparation(of: "the base") { try await study.result(in: place) }
    }

    /// A variant judges only its second step, since the plain verdict is on the first.
    ///
    /// - Parameter known: What the base does without the change; if nil, another sandbox finds that out meanwhile.
    private func play(_ variant: Verdict.ChangeVariant?, in checks: CheckRun, knowing known: UnchangedLab?)
        async throws
    {
        try await change.review(in: checks)
        guard await checks.holds else { return await checks.note("Nothing was applied.") }
        async let studied = known == nil ? studyBase(in: .beside) : known
        try await checks.runner.run([
            BeginChange(change: change, sections: sections, keepsDeclarations: variant != .appliedTwice),
            OfferPackages(change: change, fixture: fixture),
        ])
        let afterRestore = try await restoreFirst(in: checks, knowing: known)
        try await checks.runner.run(preparation(for: variant) + [StartClients()])
        let judged = variant == .takenBack ? change.reverted : change
        let changedLab = try judged.changedSystem(in: checks.system.sandbox)
        try await checks.runner.run([Apply(change: judged, timings: fixture.subject.timings)], on: changedLab)

        if known == nil { checks.say("waiting for the sandbox that runs the base without the change") }
        guard let unchanged = try await studied else { return }
        let base = afterRestore ?? unchanged.specification
        // What was restarted must run for 30 s, and the survey and the login are done in that time.
        var phases: [any Phase] = [
            AddUnchangedLab(base: unchanged), SurveyChange(change: judged), LogIn(change: judged),
            KeepRunning(change: judged), ReadBack(),
        ]
        if variant != .appliedTwice {
            phases += [
                Ask(base: base, isEarly: true), RunJobs(jobs: jobs), RebootOrSurvey(change: judged),
                Ask(base: base),
            ]
        }
        try await checks.runner.run(phases, on: changedLab)
    }

    /// The phases before the step that is judged.
    private func preparation(for variant: Verdict.ChangeVariant?) -> [any Phase] {
        let first = ApplyFirst(change: change, timings: fixture.subject.timings)
        let survey = SurveyBase(change: change)
        return switch variant {
        case nil: [survey]
        case .appliedTwice: [first, survey]
        case .takenBack: [survey, first]
        }
    }

    /// Runs the case that comes before the change, if there is one, and asks the lab, which has other pages then.
    private func restoreFirst(in checks: CheckRun, knowing unchanged: UnchangedLab?) async throws -> Result<
        Specification, Objection
    >? {
        guard let restore, let unchanged else { return nil }
        try await checks.runner.run([SurveyBase(change: change), restore])
        guard let system = checks.system as? any QuestionedSystem else { return nil }
        return try await .ofBase {
            var own = try await Specification(of: system, surveyedAs: system.settledSurvey())
            own.leaveOutWhatVaries(in: try unchanged.specification.get())
            return own
        }
    }
}
