import DrillLab
import DrillManifest
package import Evidence
import Findings
package import Judges
import Machines
import Provisioning
package import Questions
import Surveys

/// Uses the lab's apps as the visit of the base did: with each login, with the probes, and with each form.
///
/// It may change any data, so it must be the last thing that a case does to its lab.
package struct Visit: Phase {
    package let cause = Verdict.Cause.answers
    /// Nil if the base has nothing to visit.
    private let base: Result<BaseVisit?, Objection>
    /// The sessions that were begun before a change.
    private let oldSessions: Questionnaire?

    package init(like base: Result<BaseVisit?, Objection>, oldSessions: Questionnaire? = nil) {
        self.base = base
        self.oldSessions = oldSessions
    }

    package func run(in lab: CaseContext, _ record: inout CaseRecord) async throws {
        guard let first = record.survey?.before, record.survey?.readings.isEmpty == false else { return }
        try await record.doubtOnError(cause, "it is not known whether the apps can be used as before") {
            record in
            guard let base = try base.get() else { return }
            lab.say("visiting the apps after \(record.subject)")
            let system = lab.system
            var visit = VisitRecord()
            // A new login may end the old session.
            if let oldSessions { visit.oldSessions = try await system.answers(to: oldSessions, since: nil) }
            if let pages = base.behindLogins { try await Ask(behindLogins: pages).run(in: lab, &record) }
            visit.probes = try await base.probes?.writes(in: system, surveyedFirstAs: first)
            if let forms = base.forms {
                visit.forms = try await send(forms, in: lab, surveyedFirstAs: first, record)
            }
            if record.survey?.harmlessEffects?.newlyRequiredColumns.isEmpty == false {
                let visited = try await system.survey(withData: true, after: first)
                visit.grownTables = record.survey?.readings[0].after.grownTables(until: visited)
            }
            record.visit = visit
        }
    }

    private func send(
        _ forms: BaseVisit.Forms, in lab: CaseContext, surveyedFirstAs first: LabSurvey, _ record: CaseRecord
    )
        async throws -> AnswersRecord
    {
        var questions = forms.questions
        // A form may have moved to another page.
        questions.pagesWithForms = [record.answers, record.logins].flatMap {
            $0?.rounds.last?.answers.pagesWithForms ?? []
        }
        let began = lab.now
        var answers = try await lab.system.answers(to: questions, since: .init(healthy: 0, asked: 0))
        let wait = lab.wait(since: began)
        // A page may have shown all that was stored. Otherwise the databases are read, and again if an app is slow.
        for pause in [0, 3] where !FormComparison(of: answers, with: forms.answers).differences.isEmpty {
            try await Task.sleep(for: .seconds(pause) * lab.slowdown)
            answers.find(try await lab.system.survey(withData: true, after: first).marks ?? [])
        }
        var sent = AnswersRecord(base: forms.answers)
        sent.rounds = [.init(answers, wait: wait, isAfterBoot: record.hasRestarted)]
        return sent
    }
}

/// Visits a recovered lab, if it has got the questions or has `logins`.
struct VisitAfterRecovery: Phase {
    let cause = Verdict.Cause.answers

    func run(in lab: CaseContext, _ record: inout CaseRecord) async throws {
        // Another round would judge the data that the visit has changed.
        guard let quietRuns = lab.quietRuns, lab.round != .first else { return }
        let hasLogins = quietRuns.maker?.profile.manifest.logins.isEmpty == false
        guard hasLogins || record.answers != nil else { return }
        guard record.surveysData else {
            return record.draft.noteOnce(
                "The `logins` were not tried, since a real backup has other passwords.")
        }
        let base = try await Result.catchingAsUnproven {
            let pages = try await quietRuns.specification(in: .beside, say: lab.say).answers
            return try await quietRuns.visit(beginningWith: pages, in: .beside, say: lab.say)
        }
        try await Visit(like: base).run(in: lab, &record)
    }
}

extension RunningLab {
    /// Logs in with each of the manifest's `logins`, and returns the questions that try these sessions again.
    package func beginSessions() async throws -> Questionnaire {
        _ = try await becomesHealthy(within: .seconds(120) * sandbox.provider.slowdown)
        return try await choose(Questionnaire(.oldSessions), by: LabSurvey()).questions
    }
}
