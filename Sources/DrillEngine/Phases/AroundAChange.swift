import Evidence
import Judges
import Machines
import Surveys

/// Adds the rules by which a change is judged to the record.
struct BeginChange: Phase {
    let cause = Verdict.Cause.start
    let change: any AppliedChange
    let sections: [String: String]
    /// False if the declared losses happen before the first survey; the same losses are then not allowed again.
    let keepsDeclarations: Bool

    func run(in lab: CaseLab, _ record: inout CaseRecord) async throws {
        record.rules = change.rules
        if !keepsDeclarations { record.rules?.mayDiffer.removeAll { DeclaredOutage($0) == nil } }
        record.change = change.newRecord
        record.change?.sections = sections
        record.change?.realBackupDrills = change.realBackupDrills
    }
}

/// Lets apt find the packages that only the change installs.
///
/// This runs before the first survey, so that it does not count as an effect of the change.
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

    func run(in lab: CaseLab, _ record: inout CaseRecord) async throws {
        record.survey?.plainRuns = base.plainRuns
        do { record.change?.savedBefore = try base.saved.get() } catch { record.doubts.append(error) }
    }
}

/// Surveys the base's lab before the clients start; after a restore, this replaces the earlier survey.
struct SurveyBase: Phase {
    let cause = Verdict.Cause.start
    let change: any AppliedChange

    func run(in lab: CaseLab, _ record: inout CaseRecord) async throws {
        let beforeRestore = record.survey.take()?.before
        guard let system = lab.system as? any SurveyedSystem else { return }
        async let refused = change.refusedLogins(in: system.sandbox)
        try await record.doubting(.survey, "the base's lab could not be surveyed") { record in
            let began = lab.now
            let before = try await system.settledSurvey()
            record.survey = SurveyRecord(before: before, plainRuns: [])
            record.survey?.restored = beforeRestore.map { RestoredData(from: $0, to: before) }
            record.survey?.seconds = lab.now - began
        }
        record.change?.refusedBefore = try await refused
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
            var origins = try change.origins(of: first, in: lab.system.sandbox)
            origins.backups = record.change?.savedBefore?.copies ?? [:]
            let isRepeated = record.draft.badNight?.variant == Verdict.ChangeVariant.appliedTwice.rawValue
            record.survey?.origins = isRepeated ? origins.afterTheChange : origins
            try await Survey(settling: record.holds ? change.settling : .zero).run(in: lab, &record)
        }
    }
}

/// Tries a new login, since Ansible and the clients go on using connections from before the change.
struct LogIn: Phase {
    let cause = Verdict.Cause.check
    let explainsFailure = true
    let change: any AppliedChange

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
        guard let changed = record.survey?.readings.first?.after else { return }
        try await record.doubting(cause, "it is not known what the jobs save after the change") { record in
            let saved = try await lab.runJobs(jobs, surveyedAs: changed, &record)
            record.change?.savedAfter = saved
        }
    }
}

/// Checks that a change lasts: after a boot if it needs one, and otherwise after the jobs and the crash watch.
struct RebootOrSurvey: Phase {
    let cause = Verdict.Cause.survey
    let change: any AppliedChange

    func run(in lab: CaseLab, _ record: inout CaseRecord) async throws {
        guard record.survey?.readings.isEmpty == false else { return }
        if record.change?.appliesNothing != true {
            try await Reboot(timeout: change.settling).run(in: lab, &record)
        }
        if record.rebooted != nil {
            try await LogIn(change: change).run(in: lab, &record)
        } else if record.crashes.didWait || record.change?.savedAfter?.jobs.isEmpty == false {
            try await Survey(settling: change.settling).run(in: lab, &record)
        }
    }
}

extension CaseRecord {
    /// Runs `body` and records its error as a doubt that begins with `words`, so that the other checks can go on.
    mutating func doubting(
        _ cause: Verdict.Cause, _ words: String, _ body: (inout CaseRecord) async throws -> Void
    ) async throws {
        do { try await body(&self) } catch  where !Task.isCancelled {
            doubts.append(.unproven(cause, "\(words): \(error)"))
        }
    }
}
