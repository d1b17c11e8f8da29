import Evidence
import Judges
import Machines
import Surveys

/// Writes the rules for judging a change into the record.
struct BeginChange: Phase {
    let cause = Verdict.Cause.start
    let change: any AppliedChange
    let sections: [String: String]
    /// Whether the losses that the user has allowed with `--may-differ` are still allowed; an allowed outage always is.
    ///
    /// False if the change is applied twice: those losses happen the first time, and the second time must lose nothing more.
    let keepsDeclarations: Bool

    /// Writes the rules and the facts that are known before the change is applied into the record.
    func run(in lab: CaseLab, _ record: inout CaseRecord) async throws {
        record.rules = change.rules
        if !keepsDeclarations {
            // Of all that the user has allowed to differ, only an outage stays allowed.
            record.rules?.mayDiffer.removeAll { entry in DeclaredOutage(entry) == nil }
        }
        record.change = change.newRecord
        record.change?.sections = sections
        record.change?.realBackupDrills = change.realBackupDrills
    }
}

/// Lets apt find the packages that only the change installs.
///
/// This phase runs before the first survey, so that what it alters in the lab does not count as an effect of the change.
struct OfferPackages: Phase {
    let cause = Verdict.Cause.start
    let change: any AppliedChange
    let fixture: DrillFixture

    func run(in lab: CaseLab, _ record: inout CaseRecord) async throws {
        try await provingNothing(cause, "the lab could not get the new packages") {
            try await change.offerNewPackages(
                in: lab.system.sandbox, builtBy: fixture.builder,
                progress: BringUp(timings: fixture.subject.timings, say: lab.say))
        }
    }
}

/// Records how the base behaves without the change, which was measured in another sandbox.
struct AddUnchangedLab: Phase {
    let cause = Verdict.Cause.start
    let explainsFailure = true
    let base: UnchangedLab

    /// Copies the base's quiet runs, and what its scheduled jobs save, into the record.
    ///
    /// If it is not known what the jobs save, the case becomes unproven.
    func run(in lab: CaseLab, _ record: inout CaseRecord) async throws {
        record.survey?.plainRuns = base.plainRuns
        do { record.change?.savedBefore = try base.saved.get() } catch { record.doubts.append(error) }
    }
}

/// Takes the survey with which the changed lab is later compared, before the clients start to write.
///
/// If a drill restores data before the change, this phase runs before and after that drill. The second survey is used.
struct SurveyBase: Phase {
    let cause = Verdict.Cause.start
    let change: any AppliedChange

    /// Surveys the lab before the change, and meanwhile finds out which machines already refuse an SSH login.
    func run(in lab: CaseLab, _ record: inout CaseRecord) async throws {
        // The record already has a survey if a drill has just restored data. Comparing the two shows what it has restored.
        let beforeRestore = record.survey.take()?.before
        guard let system = lab.system as? any SurveyedSystem else { return }
        async let refusedLogins = change.refusedLogins(in: system.sandbox)
        try await record.doubting(.survey, "the base's lab could not be surveyed") { record in
            let began = lab.now
            let before = try await system.settledSurvey()
            record.survey = SurveyRecord(before: before, plainRuns: [])
            record.survey?.restored = beforeRestore.map { RestoredData(from: $0, to: before) }
            record.survey?.seconds = lab.now - began
        }
        record.change?.refusedBefore = try await refusedLogins
    }
}

/// Surveys the lab after a change; after a failed change, the survey shows how much was applied.
struct SurveyChange: Phase {
    let cause = Verdict.Cause.check
    let explainsFailure = true
    let change: any AppliedChange

    func run(in lab: CaseLab, _ record: inout CaseRecord) async throws {
        guard let first = record.survey?.before else { return }
        try await record.doubting(.survey, "the lab could not be surveyed after the change") { record in
            let origins = try originsOfFiles(surveyedAs: first, in: lab, record)
            record.survey?.origins = origins
            // After a failed change, the survey does not wait for services to start.
            let settling = record.holds ? change.settling : .zero
            try await Survey(settling: settling).run(in: lab, &record)
        }
    }

    /// Finds out where the lab's files came from, such as a playbook or a backup job, to tell settings from data.
    ///
    /// If the change is applied twice, the files that it has installed also count as settings.
    private func originsOfFiles(surveyedAs first: LabSurvey, in lab: CaseLab, _ record: CaseRecord) throws
        -> Origins
    {
        var origins = try change.origins(of: first, in: lab.system.sandbox)
        origins.backups = record.change?.savedBefore?.copies ?? [:]
        let isAppliedTwice = record.draft.badNight?.variant == Verdict.ChangeVariant.appliedTwice.rawValue
        return isAppliedTwice ? origins.afterTheChange : origins
    }
}

/// Checks that a new SSH login still works after the change.
///
/// Ansible and the clients would not notice a lockout, because they keep their connections from before the change.
struct LogIn: Phase {
    let cause = Verdict.Cause.check
    let explainsFailure = true
    let change: any AppliedChange

    /// Tries a new SSH login on each machine, and records the errors.
    ///
    /// This phase runs again after a reboot. A machine that has refused a login before keeps its earlier error.
    func run(in lab: CaseLab, _ record: inout CaseRecord) async throws {
        let earlier = record.change?.refusedAfter ?? [:]
        record.change?.refusedAfter = try await change.refusedLogins(in: lab.system.sandbox)
            .merging(earlier) { _, earlierError in earlierError }
    }
}

/// Runs the scheduled jobs after a change; the clients must have ended, because a job may stop a service.
struct RunJobs: Phase {
    let cause = Verdict.Cause.backup
    let jobs: any ScheduledJobs

    func run(in lab: CaseLab, _ record: inout CaseRecord) async throws {
        guard let surveyAfterChange = record.survey?.readings.first?.after else { return }
        try await record.doubting(cause, "it is not known what the jobs save after the change") { record in
            let saved = try await lab.runJobs(jobs, surveyedAs: surveyAfterChange, &record)
            record.change?.savedAfter = saved
        }
    }
}

/// Checks that a change lasts, by rebooting the machines if the change calls for that.
///
/// Without a reboot, the lab is surveyed again if scheduled jobs have run, or if restarted services had to be watched.
struct RebootOrSurvey: Phase {
    let cause = Verdict.Cause.survey
    let change: any AppliedChange

    func run(in lab: CaseLab, _ record: inout CaseRecord) async throws {
        let wasSurveyedAfterChange = record.survey?.readings.isEmpty == false
        guard wasSurveyedAfterChange else { return }
        let hasAppliedNothing = record.change?.appliesNothing == true
        if !hasAppliedNothing {
            // `Reboot` decides by itself whether the change calls for a reboot.
            try await Reboot(timeout: change.settling).run(in: lab, &record)
        }
        let hasRunJobs = record.change?.savedAfter?.jobs.isEmpty == false
        let mayHaveChangedSinceSurvey = record.crashes.didWait || hasRunJobs
        if record.rebooted != nil {
            try await LogIn(change: change).run(in: lab, &record)
        } else if mayHaveChangedSinceSurvey {
            try await Survey(settling: change.settling).run(in: lab, &record)
        }
    }
}

extension CaseRecord {
    /// Runs `body`; if it throws, records a doubt instead of ending the case, so that the other checks can go on.
    ///
    /// A doubt is a reason why the case is unproven. Its text is `words`, followed by the error.
    mutating func doubting(
        _ cause: Verdict.Cause, _ words: String, _ body: (inout CaseRecord) async throws -> Void
    ) async throws {
        do { try await body(&self) } catch  where !Task.isCancelled {
            doubts.append(.unproven(cause, "\(words): \(error)"))
        }
    }
}
