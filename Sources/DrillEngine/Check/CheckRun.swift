package import Evidence
package import Operator
package import Runbooks

/// A fidelity gate or an applied change as it runs: it collects checks, and passes if all of them hold.
package actor CheckRun {
    /// The lab, which was healthy when this began.
    package nonisolated let system: any SystemUnderTest
    /// What the guests answered to the commands of `parity.yml`.
    package nonisolated let observed: [ParityObservation]
    nonisolated let evidence: EvidenceCase
    nonisolated let host: HostDelays
    var verdict: Verdict
    private nonisolated let label: CaseLabel
    private let secrets: [String: String]
    private let learnSecrets: @Sendable () -> Void

    private init(_ label: CaseLabel, on system: any SystemUnderTest, in frame: CaseFrame, of run: EvidenceRun)
    {
        self.label = label
        self.system = system
        observed = run.record.observed
        (evidence, host) = (frame.evidence, frame.host)
        verdict = frame.begun
        secrets = frame.secrets
        learnSecrets = frame.learnSecrets
    }

    /// Runs `body`, and writes the verdict whatever happens on the way.
    static func run(
        _ label: CaseLabel, on system: any SystemUnderTest, draft: VerdictDraft,
        _ body: @Sendable (CheckRun) async throws -> Void
    ) async throws -> (verdict: Verdict, evidence: EvidenceCase) {
        let frame = try CaseFrame(label.naming(draft.verdict), on: system, draft: draft)
        let run = CheckRun(label, on: system, in: frame, of: draft.run)
        let ending = await frame.attempt { try await body(run) }
        return try await frame.finish(after: ending) { await judged(run.verdict, after: $0) }
    }

    /// The verdict that follows from its checks, or from the error that ended them early.
    static func judged(_ draft: Verdict, after ending: (any Error)?) -> Verdict {
        let checks = draft.checks ?? []
        let problems = checks.filter { !$0.holds }.map { "\($0.name): \($0.seen.prefix { !$0.isNewline })" }
        var verdict = draft
        if let ending {
            (verdict.result, verdict.reason) = DrillEnding.result(after: ending)
            verdict.reason = ([verdict.reason] + problems).joined(separator: "; ")
        } else if !problems.isEmpty {
            (verdict.result, verdict.reason) = (.failed, problems.joined(separator: "; "))
        } else if checks.isEmpty {
            (verdict.result, verdict.reason) = (.unproven, "nothing was checked")
        } else {
            let count = checks.count == 1 ? "its check holds" : "all \(checks.count) checks hold"
            (verdict.result, verdict.reason) = (.passed, count)
        }
        if verdict.result != .passed { verdict.cause = verdict.cause ?? .check }
        return verdict
    }

    /// Whether all that was checked so far holds.
    package var holds: Bool { verdict.checks?.allSatisfy(\.holds) ?? true }

    /// Keeps one finding in the verdict, and reports it.
    package func record(_ name: String, holds: Bool, seen: String) {
        verdict.checks?.append(.init(name: name, holds: holds, seen: seen))
        // A secret may have several lines, so it is taken out before they are split.
        let lines = evidence.journal.redact(seen).split(whereSeparator: \.isNewline)
        say("\(holds ? "ok" : "NOT OK"): \(name): \(lines.first ?? "")")
        for line in lines.dropFirst() { say("  \(line)") }
    }

    /// Adds what a reader of the verdict should know besides.
    package func note(_ sentence: String) { verdict.note(sentence) }

    /// Follows a section of a runbook by its own text.
    ///
    /// - Throws: ``DrillEnding`` with the file and line of the step that failed.
    package func follow(_ section: Section, human: HumanTable, stepDeadline: Duration) async throws {
        let player = SectionPlayer(
            system: system, journal: evidence.journal, secrets: secrets, learnSecrets: learnSecrets,
            human: human, title: label.title,
            stepDeadline: stepDeadline,
            say: { self.say($0) })
        let (outcome, ending) = try await player.follow(section)
        verdict.take(outcome)
        if let seconds = outcome.secondsOfExpiredStep {
            host.noteExpiredWait(since: evidence.journal.elapsed.seconds - seconds)
        }
        if let ending { throw ending }
    }

    /// Reports progress; what was seen may hold a secret.
    package nonisolated func say(_ line: String) {
        label.say("\(label.title): \(evidence.journal.redact(line))")
    }
}
