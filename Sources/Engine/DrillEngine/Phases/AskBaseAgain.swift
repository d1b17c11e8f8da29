import DrillLab
import Evidence
import Foundation
import Judges
import Machines
import Questions
import Surveys

/// Asks a new sandbox of the base about what the visit could not decide: a session that has ended, and other numbers.
struct AskBaseAgain: Phase {
    private static let kindOfSessions = "sessions"
    let cause = Verdict.Cause.answers

    func run(in lab: CaseContext, _ record: inout CaseRecord) async throws {
        guard let quietRuns = lab.quietRuns, let base = quietRuns.maker else { return }
        try await record.doubtOnError(cause, "the base could not be asked again") { record in
            var visit = record.visit ?? VisitRecord()
            if record.needsTrialOfSessions {
                visit.sessionsAfterRestart = try await sessions(
                    afterRestartsOf: record, in: lab, base, quietRuns)
                record.visit = visit
            }
            guard record.needsPagesAgain else { return }
            lab.say("asking the base again, to tell its clocks and counters from wrong numbers")
            let open = try await quietRuns.specification(in: lab.placeOfNextSandbox, say: lab.say)
            let closed = try await quietRuns.visit(
                beginningWith: open.answers, in: lab.placeOfNextSandbox, say: lab.say)
            let rounds = [open, closed?.behindLogins].compactMap { $0?.questions }
            visit.pagesAgain = try await ScratchSandbox.with(
                base.restore(in: lab.placeOfNextSandbox), of: base.profile
            ) {
                try await pages(of: rounds, in: $0.system)
            }
            record.visit = visit
        }
    }

    /// Each round follows writes of the probes and the clients, which a page may count.
    private func pages(of rounds: [Questionnaire], in system: any RunningLab) async throws -> [Answers] {
        var found: [Answers] = []
        for _ in 1...2 {
            _ = try await system.becomesHealthy(within: .seconds(600))
            try await LedgerClients.write(to: system)
            for questions in rounds {
                found.append(try await system.answers(to: questions, since: nil).onlyPages)
            }
        }
        return found
    }

    /// Restarts in the base what the case has restarted, and tries the sessions from before.
    private func sessions(
        afterRestartsOf record: CaseRecord, in lab: CaseContext, _ base: QuietRunMaker, _ quietRuns: QuietRuns
    )
        async throws -> Answers?
    {
        guard let survey = record.survey, let after = survey.readings.first?.after else { return nil }
        let restart = PlainRestart(
            from: survey.before, to: after, usersOfImages: record.change?.usersOfImages ?? [],
            renewed: record.change?.renewed ?? [])
        let reboots = record.rebooted != nil
        var key = try quietRuns.keyOfLogins()
        key.add("restart", string: "\(restart.commands.map { [$0.machine ?? ""] + $0.words }) \(reboots)")
        if let known = try? await quietRuns.cache.data(kind: Self.kindOfSessions, key: key) {
            return try JSONDecoder().decode(Answers.self, from: known)
        }
        lab.say("restarting the same services in the base, to see whether a session outlives that")
        let answers = try await ScratchSandbox.with(
            base.restore(in: lab.placeOfNextSandbox), of: base.profile
        ) { scratch in
            let system = scratch.system
            let sessions = try await system.beginSessions()
            try await system.perform(restart)
            if reboots { _ = try await system.restart() }
            _ = try await system.becomesHealthy(within: .seconds(600))
            return try await system.answers(to: sessions, since: nil)
        }
        if answers.hasSession {
            try? await quietRuns.cache.store(
                JSONEncoder().encode(answers), kind: Self.kindOfSessions, key: key)
        }
        return answers
    }
}
