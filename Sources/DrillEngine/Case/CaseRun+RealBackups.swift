import Boundary
package import Evidence
import Foundation
import Ledger
import Operator

/// The files of production that a case restores.
package struct RealBackups: Sendable {
    /// The setting of git with which the operator asks for output.
    package static let outputSetting = "drills.backupOutput"
    /// What the evidence has in the place of a text that may quote them.
    static let withheld = "[withheld]"

    let files: [Verdict.Backup]
    /// Whether the evidence may have what commands print, and the machines' logs.
    let keepsOutput: Bool

    /// Describes them; see the properties.
    package init(files: [Verdict.Backup], keepsOutput: Bool) {
        (self.files, self.keepsOutput) = (files, keepsOutput)
    }
}

/// Keeps the content of real backups out of the evidence.
///
/// Only the section sees the files. From its first step on, any text that comes from the lab may quote them.
extension CaseRun {
    /// Finds the case's real backups, and names them in the verdict.
    func openRealBackups(of scenario: Scenario) async throws {
        guard let open = scenario.realBackups else { return }
        guard !plan.isByHand else {
            throw DrillEnding.unproven(
                "a case that reads real backups cannot be recovered by hand, since its lab must be deleted; next: drillctl run"
            )
        }
        let backups = try await open()
        (verdict.backups, withholdsOutput) = (backups.files, !backups.keepsOutput)
        for one in backups.files {
            let words = "\(one.file), \(one.ageSeconds.asTime) old, \(one.bytes) bytes, SHA-256 \(one.sha256)"
            verdict.note("The real backup is \(words).")
            say("the real backup is \(words)")
        }
        notesWithoutOutput = verdict.notes
    }

    /// Adds a note that quotes nothing from the lab, and so is never withheld; each is added only once.
    func noteOwnWords(_ sentence: String) {
        guard verdict.notes?.contains(sentence) != true else { return }
        verdict.note(sentence)
        notesWithoutOutput?.append(sentence)
    }

    /// A text from the lab as the evidence may have it.
    func shown(_ text: String) -> String { withholdsOutput ? RealBackups.withheld : text }

    /// Takes the lab's words out of the verdict and the ledger, once the clients have ended.
    ///
    /// - Returns: The same ending, told by the stage that the case was in.
    func withholdOutput(after ending: (any Error)?) throws -> (any Error)? {
        guard withholdsOutput, let stage else { return ending }
        verdict.notes = notesWithoutOutput
        course.doubt = course.doubt.map { ($0.cause, "the fault may still be there") }
        try withholdLedger()
        guard let ending, !(ending is CancellationError), verdict.cause != .cutOff else {
            return ending
        }
        let reason =
            "\(stage); output is withheld, since it may quote the backup; next: git config \(RealBackups.outputSetting) true"
        return if case DrillEnding.failed = ending { DrillEnding.failed(reason) } else {
            DrillEnding.unproven(reason)
        }
    }

    /// What the clients wrote themselves stays, so that the ledger can be judged again with the same result.
    private func withholdLedger() throws {
        guard let data = FileManager.default.contents(atPath: clients.journal.path) else { return }
        var (kept, prefix) = (Data(), "")
        for bytes in data.split(separator: UInt8(ascii: "\n")) {
            guard var line = try? JSONDecoder().decode(LedgerLine.self, from: bytes) else { continue }
            prefix = line.prefix ?? prefix
            if line.event != .began { line.detail = line.detail.map(shown) }
            line.content = line.content.map {
                $0 == LedgerContent.of(store: line.store ?? "", prefix: prefix, number: line.number ?? 0)
                    ? $0 : shown($0)
            }
            kept += try line.encoded()
        }
        try kept.write(to: clients.journal)
    }
}

extension SectionOutcome {
    /// Where and how the section ended early, without a word that a step has printed; nil if no step failed.
    var failureWithoutOutput: String? {
        guard case .failed(let line, _) = end else { return nil }
        return
            "\(file):\(line): \(steps.last?.exit.map { "the step failed with exit status \($0)" } ?? "the step did not end")"
    }
}
