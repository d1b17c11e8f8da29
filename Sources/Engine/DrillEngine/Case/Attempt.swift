import Basics
package import DrillLab
package import Evidence
import Foundation
import Judges
import Machines
import Runbooks

/// One pass through the phases in one sandbox, with a verdict that is not written yet.
struct Attempt: Sendable {
    @Indirect private var lab: CaseContext
    @Indirect private(set) var record: CaseRecord
    @Indirect var verdict: Verdict
    /// The machines' logs, which are only read if the case has not passed.
    private var logs: [JournalEntry.Logged] = []

    var evidence: EvidenceCase { lab.evidence }

    /// Runs the phases, completes the record even if they throw, and computes the verdict.
    init(with runner: PhaseRunner, phases: () async throws -> Void) async throws {
        let lab = runner.lab
        var endingError = lab.draft.refusal
        if endingError == nil {
            do { try await phases() } catch { endingError = error }
        }
        var ended = await runner.record
        try await WindUp(error: endingError).run(in: lab, &ended)
        // It throws only if the run is interrupted.
        do { if ended.cutOff == nil { try await lab.addPlainRuns(to: &ended) } } catch {
            ended.ending = Objection(CancellationError(), cause: .survey)
        }
        self.lab = lab
        record = ended
        verdict = Ruling.verdict(on: ended)
        // An interrupted case says nothing about the runbook, so nothing more is read or tested.
        guard record.cutOff == nil else { return }
        // If the case restores a backup of production, the logs may contain real data. Then read them only if the user
        // has asked to see that output.
        let wantsLogs = !record.withholdsOutput || lab.backupOutput.isWanted
        if hasRunWithoutPassing, wantsLogs { logs = await lab.system.lastLogs() }
        // A failure may be due to data that changes by itself. Finding that out may need another sandbox.
        if verdict.result != .passed { await judgeAgainWithoutHarmlessDifferences() }
    }

    private var hasRunWithoutPassing: Bool { verdict.result != .passed && lab.draft.refusal == nil }

    /// Computes the verdict again, ignoring harmless differences such as a new time of the last login.
    private mutating func judgeAgainWithoutHarmlessDifferences() async {
        do {
            if record.mayBeExcusedByRestart(verdict) { try await TryPlainRestart().run(in: lab, &record) }
            try await TryRemakingFiles().run(in: lab, &record)
            try await TryReplacingPods().run(in: lab, &record)
            try await AskQuietRuns().run(in: lab, &record)
            if Ruling.verdict(on: record).result == .unproven {
                try await AskBaseAgain().run(in: lab, &record)
            }
        } catch {
            // All sandboxes are closed when the run is interrupted. An error during that time says nothing about the lab.
            let reportedError: any Error = OpenSandboxes.areClosing ? CancellationError() : error
            record.ending = Objection(reportedError, cause: .survey)
        }
        verdict = Ruling.verdict(on: record)
    }

    /// Runs a drill's case once; `body` calls its phases, such as `inject` and `confirm`.
    ///
    /// - Parameter earlier: An earlier attempt at the same case. The new attempt replaces it in the evidence.
    init(
        _ plan: DrillPlan, on system: any RunningLab, draft: VerdictDraft, after earlier: Attempt? = nil,
        _ body: @Sendable (CaseRun) async throws -> Void
    ) async throws {
        // A fault that strikes twice has two rounds. Only the second is judged.
        let round: CaseContext.Round = plan.variant?.kind == .struckTwice ? .second : .only
        var lab = try CaseContext(plan.label, on: system, draft: draft, round: round, after: earlier)
        lab.quietRuns = draft.quietRuns(plan)
        let drill = CaseRun(plan, in: lab)
        try await self.init(with: drill.runner) { try await body(drill) }
        try saveRecord(in: plan.recordings)
    }

    /// Saves the case's record in a folder, so that this project's own tests can judge it again.
    func saveRecord(in folder: String?) throws {
        // If the case has restored a backup of production, the record may quote its data.
        let usesRealBackups = verdict.backups != nil
        guard let folder, !usesRealBackups else { return }
        try FileManager.default.createDirectory(atPath: folder, withIntermediateDirectories: true)
        let name = "\(verdict.drill), \(verdict.case)".replacing("/", with: "-")
        try evidence.journal.redactor.redact(json: JSONEncoder().encode(record))
            .write(to: URL(filePath: "\(folder)/\(name).json"))
    }

    func say(_ line: String) { lab.say(line) }

    func finish() async throws -> (verdict: Verdict, evidence: EvidenceCase) {
        var verdict = verdict
        if hasRunWithoutPassing, !record.withholdsOutput { saveDetails(of: &verdict) }
        lab.backupOutput.end(with: record, logs: logs)
        return (try evidence.finish(verdict), evidence)
    }

    /// Saves the record, the logs and the full reason as evidence; an error here does not prevent the verdict.
    private func saveDetails(of verdict: inout Verdict) {
        let usesRealBackups = verdict.backups != nil
        let isSectionAlteredOnPurpose = verdict.mutation != nil
        let wasInterrupted = record.cutOff != nil
        // The record lets a user judge the case again later. That is only useful if the real section ran without an
        // interruption. A record of a case with production's backups may contain real data, so it is never saved.
        let shouldSaveRecord = !usesRealBackups && !isSectionAlteredOnPurpose && !wasInterrupted
        if shouldSaveRecord {
            do { try evidence.keep(record: record) } catch {
                verdict.note("The case's record was not kept: \(error).")
            }
        }
        journalLogs()
        shortenReason(of: &verdict)
    }

    /// Secrets are removed before the lines are cut, because half a secret would no longer be recognised.
    private func journalLogs() {
        let journal = evidence.journal
        for var log in logs {
            let lines = journal.redact(log.text).split(separator: "\n").suffix(300)
            log.text = lines.map { $0.prefix(600) }.joined(separator: "\n")
            _ = try? journal.record(.logged(log))
        }
    }

    /// Replaces a long reason with its brief form, and writes the full reason to the journal.
    private func shortenReason(of verdict: inout Verdict) {
        let journal = evidence.journal
        // Remove secrets first, because shortening could cut one in half.
        guard let full = verdict.explanation?.map(journal.redact), full.brief != full else { return }
        var log = JournalEntry.Logged(machine: "the drill", text: full.sentence)
        log.of = "The reason in full"
        _ = try? journal.record(.logged(log))
        verdict.explain(full.brief)
    }
}

extension CaseRun {
    /// Runs one case of a drill and writes its verdict, whatever happens on the way.
    ///
    /// `body` calls the phases in their order. If the case is interrupted, its verdict is unproven. If it does not pass, the
    /// machines' logs are saved in its journal.
    ///
    /// `draft` holds the results of the checks before the case, such as the isolation test. If one of them has failed,
    /// `body` is skipped and the case is unproven.
    package static func run(
        _ plan: DrillPlan, on system: any RunningLab, draft: VerdictDraft,
        _ body: @Sendable (CaseRun) async throws -> Void
    ) async throws -> (verdict: Verdict, evidence: EvidenceCase) {
        try await Attempt(plan, on: system, draft: draft, body).finish()
    }
}
