package import DrillLab
package import Evidence
package import Judges
package import Operator
package import Runbooks

/// Runs a series of checks on a lab, and collects their results in one verdict; all of them must succeed.
package struct CheckRun: Sendable {
    package let runner: PhaseRunner

    private var lab: CaseContext { runner.lab }

    /// Runs the checks in `body`, and writes the verdict even if `body` throws.
    ///
    /// - Parameters:
    ///   - quietRuns: Nil if no surveys are compared.
    ///   - recordings: A folder in which the case's record is saved for this project's own tests; nil to save none.
    ///   - hasClients: Whether clients will write to the lab's stores, although the case may be a fidelity gate.
    package static func run(
        _ label: CaseLabel, on system: any RunningLab, draft: VerdictDraft,
        quietRuns: QuietRuns? = nil, recordings: String? = nil, round: CaseContext.Round = .only,
        hasClients: Bool = false,
        _ body: @Sendable (CheckRun) async throws -> Void
    ) async throws -> (verdict: Verdict, evidence: EvidenceCase) {
        var lab = try CaseContext(label, on: system, draft: draft, round: round, hasClients: hasClients)
        lab.quietRuns = quietRuns
        let run = CheckRun(runner: PhaseRunner(in: lab, beginningWith: lab.newRecord))
        let attempt = try await Attempt(with: run.runner) { try await body(run) }
        try attempt.saveRecord(in: recordings)
        run.reportRemainingChecks(of: attempt)
        return try await attempt.finish()
    }

    private func reportRemainingChecks(of attempt: Attempt) {
        let allChecks = attempt.verdict.checks ?? []
        // The phases have printed their own checks, which come first in the list.
        let printedCount = attempt.record.draft.checks?.count ?? 0
        for check in allChecks.dropFirst(printedCount) { lab.report(check) }
    }

    /// The lab, which was healthy before the first check.
    package var system: any RunningLab { lab.system }

    /// The output of the commands in `parity.yml`, as run on the lab's machines.
    package var observed: [ParityObservation] { lab.draft.run.record.observed }

    package var holds: Bool { get async { await runner.record.holds } }

    /// Adds the result of one check to the verdict, and prints it.
    package func record(_ name: String, holds: Bool, seen: String) async {
        await runner.update { record in lab.addCheck(.init(name: name, holds: holds, seen: seen), to: &record)
        }
    }

    package func note(_ sentence: String) async { await runner.update { $0.draft.note(sentence) } }

    package func amend(_ edit: @Sendable (inout Verdict) -> Void) async {
        await runner.update { edit(&$0.draft) }
    }

    package var mayDiffer: [String] { lab.draft.mayDiffer }

    /// Follows a section of a runbook exactly as it is written.
    ///
    /// - Throws: ``DrillEnding`` with the file and line of the step that failed.
    package func follow(_ section: Section, human: HumanTable, stepDeadline: Duration) async throws {
        try await runner.update { record in
            do {
                try await lab.player(human: human, stepDeadline: stepDeadline).follow(
                    section, filling: &record)
            } catch let objection as Objection {
                // The `DrillEnding` that is thrown below has only a result and a message. The verdict also needs the
                // details, such as which wait has timed out, so save them in the record first.
                record.ending = objection
                record.expiredCheck = objection.wait
                throw DrillEnding(objection)
            }
        }
    }

    package func say(_ line: String) { lab.say(line) }
}

extension CaseContext {
    package func addCheck(_ check: Verdict.Check, to record: inout CaseRecord) {
        record.draft.add(check)
        report(check)
    }

    fileprivate func report(_ check: Verdict.Check) {
        // Secrets are removed before the text is split into lines, because a secret may itself have several lines.
        let lines = evidence.journal.redact(check.seen).split(whereSeparator: \.isNewline)
        say("\(check.holds ? "ok" : "NOT OK"): \(check.name): \(lines.first ?? "")")
        for line in lines.dropFirst() { say("  \(line)") }
    }
}
