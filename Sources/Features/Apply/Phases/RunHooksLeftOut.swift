import Basics
import DrillEngine
import DrillLab
import Evidence
import Judges
import Surveys

/// Runs the hooks that a release has left out, as production's next sync will.
///
/// It comes last, so that no other check gets their help. The visit has changed data by then, so it takes its own surveys.
struct RunHooksLeftOut: Phase {
    let cause = Verdict.Cause.check
    let change: ProfileChange

    func run(in lab: CaseContext, _ record: inout CaseRecord) async throws {
        guard let hooks = record.change?.hooksLeftOut, let ofChange = record.survey,
            record.draft.badNight == nil
        else { return }
        lab.say("running the hook \(hooks.words), as the next sync will")
        let system = lab.system
        let before = try await unprovenOnError(cause, "the lab could not be surveyed before the hooks") {
            try await system.settledSurvey(after: ofChange.before)
        }
        try await lab.check("hooks", of: change, isAStep: true, &record) { _ in
            try await change.runHooks(of: hooks.applications, in: system.sandbox)
            _ = try await system.becomesHealthy(within: change.settling)
            return "the next sync of \(hooks.applications.inWords) succeeds"
        }
        guard record.holds else {
            record.change?.hooksLeftOut?.haveFailed = true
            return
        }
        var own = record
        own.survey = SurveyRecord(before: before, plainRuns: ofChange.plainRuns)
        own.survey?.origins = ofChange.origins
        try await unprovenOnError(cause, "the lab could not be surveyed after the hooks") {
            try await Survey(settling: change.settling).run(in: lab, &own)
        }
        record.change?.hooksLeftOut?.survey = own.survey
    }
}
