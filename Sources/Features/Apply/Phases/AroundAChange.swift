import DrillEngine
import DrillLab
import Evidence
import JobWatching
import Judges
import Machines
import Surveys

/// Records the rules for judging a change.
struct BeginChange: Phase {
    let cause = Verdict.Cause.start
    let change: ProfileChange
    let sections: [String: String]
    /// Whether the change may lose the data that the user has listed with `--may-differ`.
    ///
    /// This is false when a change is applied for the second time, because repeating it must not lose more data.
    let keepsDeclarations: Bool

    func run(in lab: CaseContext, _ record: inout CaseRecord) async throws {
        record.rules = change.rules
        let isAppliedSecondTime = !keepsDeclarations
        if isAppliedSecondTime {
            // Repeating the change must alter nothing more, so only the entries that allow an outage stay.
            record.rules?.mayDiffer.removeAll { entry in DeclaredOutage(entry) == nil }
        }
        record.change = change.newRecord
        record.change?.sections = sections
        record.change?.realBackupDrills = change.realBackupDrills
    }
}

/// Makes the Debian packages that the change adds available to apt in the lab.
///
/// This phase runs before the first survey. Otherwise, the files that it alters would look like effects of the change.
struct OfferPackages: Phase {
    let cause = Verdict.Cause.start
    let change: ProfileChange
    let fixture: DrillFixture

    func run(in lab: CaseContext, _ record: inout CaseRecord) async throws {
        try await unprovenOnError(cause, "the lab could not get the new packages") {
            try await change.offerNewPackages(
                in: lab.system.sandbox, builtBy: fixture.builder,
                progress: BringUp(timings: fixture.subject.timings, say: lab.say))
        }
    }
}

/// Records measurements of the base, which is the lab without the change, for later comparisons.
struct AddBaseMeasurements: Phase {
    let cause = Verdict.Cause.start
    let explainsFailure = true
    let base: BaseMeasurements

    func run(in lab: CaseContext, _ record: inout CaseRecord) async throws {
        record.survey?.plainRuns = base.plainRuns
        do { record.change?.savedBefore = try base.saved.get() } catch { record.doubts.append(error) }
    }
}

/// Surveys the lab before the change, and before the clients start to write.
struct SurveyBase: Phase {
    let cause = Verdict.Cause.start
    let change: ProfileChange

    func run(in lab: CaseContext, _ record: inout CaseRecord) async throws {
        // With `drillctl apply --after`, this phase runs before and after the restore. The earlier survey shows which
        // data the restore has added.
        let beforeRestore = record.survey.take()?.before
        let system = lab.system
        async let refusedLogins = change.refusedLogins(in: system.sandbox)
        try await record.doubtOnError(.survey, "the base's lab could not be surveyed") { record in
            let began = lab.now
            let before = try await system.settledSurvey()
            record.survey = SurveyRecord(before: before, plainRuns: [])
            record.survey?.restored = beforeRestore.map { RestoredData(from: $0, to: before) }
            record.survey?.seconds = lab.now - began
            guard let beforeRestore, record.draft.backups != nil else { return }
            lab.compare(before, with: beforeRestore, targets: nil, in: &record)
        }
        record.change?.refusedBefore = try await refusedLogins
    }
}

/// Surveys the lab after a change, even if the change has failed halfway.
struct SurveyChange: Phase {
    let cause = Verdict.Cause.check
    let explainsFailure = true
    let change: ProfileChange

    func run(in lab: CaseContext, _ record: inout CaseRecord) async throws {
        guard let first = record.survey?.before else { return }
        try await record.doubtOnError(.survey, "the lab could not be surveyed after the change") {
            record in
            let origins = try originsOfFiles(surveyedAs: first, in: lab, record)
            record.survey?.origins = origins
            // After a failed check, the survey does not wait for services to start.
            let haveAllChecksPassed = record.holds
            let settling = haveAllChecksPassed ? change.settling : .zero
            try await Survey(settling: settling).run(in: lab, &record)
        }
    }

    /// Finds out what created the lab's files, such as a playbook or a backup job.
    private func originsOfFiles(surveyedAs first: LabSurvey, in lab: CaseContext, _ record: CaseRecord) throws
        -> Origins
    {
        var origins = try change.origins(of: first, in: lab.system.sandbox)
        origins.backups = record.change?.savedBefore?.copies ?? [:]
        let isAppliedTwice = record.draft.badNight?.variant == Verdict.ChangeVariant.appliedTwice.rawValue
        // In the variant "applied twice", the change has already run once. The files that it installed then are
        // settings, and not data.
        return isAppliedTwice ? origins.afterTheChange : origins
    }
}

/// Checks that a new SSH login still works after the change.
///
/// Ansible and the clients would not notice a lockout, because they keep their connections from before the change.
struct LogIn: Phase {
    let cause = Verdict.Cause.check
    let explainsFailure = true
    let change: ProfileChange

    /// This phase runs again after a reboot, and a machine that has refused a login before keeps its earlier error.
    func run(in lab: CaseContext, _ record: inout CaseRecord) async throws {
        let earlier = record.change?.refusedAfter ?? [:]
        record.change?.refusedAfter = try await change.refusedLogins(in: lab.system.sandbox)
            .merging(earlier) { _, earlierError in earlierError }
    }
}

/// Runs the scheduled jobs after a change.
///
/// The caller must stop the ledger's clients first, because a job may stop a service that they write to.
struct RunJobs: Phase {
    let cause = Verdict.Cause.backup
    let jobs: LabJobs

    func run(in lab: CaseContext, _ record: inout CaseRecord) async throws {
        guard let surveyAfterChange = record.survey?.readings.last?.after else { return }
        try await record.doubtOnError(cause, "it is not known what the jobs save after the change") {
            record in
            var saved = try await lab.runJobs(jobs, surveyedAs: surveyAfterChange, &record)
            if let change = record.change, let base = change.savedBefore {
                saved.add(change.unaffectedJobs, as: base)
            }
            record.change?.savedAfter = saved
        }
    }
}
