package import Evidence
import Judges
package import Operator
package import Runbooks

/// A fidelity gate or an applied change as it runs: it collects checks, and passes if all of them hold.
package struct CheckRun: Sendable {
    let runner: PhaseRunner

    private var lab: CaseLab { runner.lab }

    /// Runs `body`, and writes the verdict whatever happens on the way.
    static func run(
        _ label: CaseLabel, on system: any SystemUnderTest, draft: VerdictDraft,
        quietRuns: QuietRuns? = nil, recordings: String? = nil, round: CaseLab.Round = .only,
        _ body: @Sendable (CheckRun) async throws -> Void
    ) async throws -> (verdict: Verdict, evidence: EvidenceCase) {
        var lab = try CaseLab(label, on: system, draft: draft, round: round)
        lab.quietRuns = quietRuns
        let run = CheckRun(runner: PhaseRunner(in: lab, beginningWith: lab.newRecord))
        let attempt = try await Attempt(with: run.runner) { try await body(run) }
        try attempt.saveRecord(in: recordings)
        // Report the checks that `Ruling` has added for the ledger and the surveys.
        for check in (attempt.verdict.checks ?? []).dropFirst(attempt.record.draft.checks?.count ?? 0) {
            run.lab.report(check)
        }
        return try await attempt.finish()
    }

    /// The lab, which was healthy when this began.
    package var system: any SystemUnderTest { lab.system }

    /// The guests' answers to the commands of `parity.yml`.
    package var observed: [ParityObservation] { lab.draft.run.record.observed }

    /// Whether all that was checked so far holds.
    var holds: Bool { get async { await runner.record.holds } }

    /// Keeps one finding in the verdict, and reports it.
    package func record(_ name: String, holds: Bool, seen: String) async {
        await runner.update { record in lab.enter(.init(name: name, holds: holds, seen: seen), &record) }
    }

    /// Adds a note for the reader of the verdict.
    package func note(_ sentence: String) async { await runner.update { $0.draft.note(sentence) } }

    /// Adds warnings, advice or effects to the verdict.
    package func amend(_ edit: @Sendable (inout Verdict) -> Void) async {
        await runner.update { edit(&$0.draft) }
    }

    /// The entries of `--may-differ`.
    package var mayDiffer: [String] { lab.draft.mayDiffer }

    /// Follows a section of a runbook by its own text.
    ///
    /// - Throws: ``DrillEnding`` with the file and line of the step that failed.
    package func follow(_ section: Section, human: HumanTable, stepDeadline: Duration) async throws {
        try await runner.update { record in
            do {
                try await lab.player(human: human, stepDeadline: stepDeadline).follow(
                    section, filling: &record)
            } catch let objection as Objection {
                record.ending = objection
                record.expiredCheck = objection.wait
                throw DrillEnding(objection)
            }
        }
    }

    /// Reports progress; what was seen may hold a secret.
    package func say(_ line: String) { lab.say(line) }
}

extension CaseLab {
    func enter(_ check: Verdict.Check, _ record: inout CaseRecord) {
        record.draft.add(check)
        report(check)
    }

    fileprivate func report(_ check: Verdict.Check) {
        // A secret may have several lines, so it is taken out before they are split.
        let lines = evidence.journal.redact(check.seen).split(whereSeparator: \.isNewline)
        say("\(check.holds ? "ok" : "NOT OK"): \(check.name): \(lines.first ?? "")")
        for line in lines.dropFirst() { say("  \(line)") }
    }
}
