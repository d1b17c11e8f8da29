import DrillManifest
import Evidence
import Foundation
import Judges
import Synchronization

/// Receives output that must stay out of the evidence, because it may quote data from a backup of production.
///
/// If the operator asked for this output, it goes to the terminal and to a private file. Otherwise it is dropped.
package final class BackupOutput: Sendable {
    private let evidence: EvidenceCase
    private let title: String
    private let file = Mutex<FileHandle?>(nil)

    init(of evidence: EvidenceCase, title: String) {
        self.evidence = evidence
        self.title = title
    }

    var isWanted: Bool { file.withLock { $0 != nil } }

    /// The folder of the output files.
    ///
    /// It is outside the evidence and the cache, because those two are copied to other machines.
    private static var folder: String {
        let variables = Settings.current.variables.filter { !$0.value.isEmpty }
        let state = variables["XDG_STATE_HOME"] ?? "\(variables["HOME"] ?? NSHomeDirectory())/.local/state"
        return "\(state)/recovery-drills/backup-output"
    }

    private var path: String {
        let name = evidence.folder.pathComponents.suffix(3).joined(separator: "-")
        return "\(Self.folder)/\(name).log"
    }

    /// Opens the output file; until this is called, all output is dropped.
    func begin() throws {
        do {
            try FileManager.default.createDirectory(
                atPath: Self.folder, withIntermediateDirectories: true, attributes: [.posixPermissions: 0o700]
            )
            // The user's home folder may be a Git repository, and the output must never be committed.
            try Data("*\n".utf8).write(to: URL(filePath: "\(Self.folder)/.gitignore"))
            let descriptor = open(path, O_WRONLY | O_CREAT | O_APPEND | O_NOFOLLOW | O_CLOEXEC, 0o600)
            guard descriptor >= 0 else { throw POSIXError(POSIXErrorCode(rawValue: errno) ?? .EIO) }
            file.withLock { $0 = FileHandle(fileDescriptor: descriptor, closeOnDealloc: true) }
        } catch {
            throw DrillError(
                "cannot write the output to \(path)", lastSeen: error.localizedDescription,
                next: "name another folder in XDG_STATE_HOME")
        }
    }

    /// Saves a text, and prints it with `--verbose`.
    package func add(_ text: String) {
        guard isWanted else { return }
        Reporter.shared.quote(save(text), of: title)
    }

    /// Saves an error, and prints it.
    package func show(_ text: String) {
        guard isWanted else { return }
        for line in save(text).split(whereSeparator: \.isNewline) {
            Reporter.shared.tell("\(title): | \(line)")
        }
    }

    /// Shows the user the verdict with the texts that the evidence leaves out, and saves the machines' logs.
    func end(with record: CaseRecord, logs: [JournalEntry.Logged]) {
        guard isWanted else { return }
        var uncensored = record
        uncensored.withholdsOutput = false
        report(Ruling.verdict(on: uncensored))
        for log in logs { save("--- \(log.of ?? log.machine)\n\(log.text)") }
        Reporter.shared.tell(
            "\(title): all output is in \(path); it may quote your data, so delete it after use")
    }

    /// Prints a verdict and saves it in the output file; its effects and notes are only printed with `--verbose`.
    private func report(_ verdict: Verdict) {
        for effect in verdict.change?.effects ?? [] { add("\(effect.sign) \(effect.what)  \(effect.detail)") }
        for note in verdict.notes ?? [] { add("note: \(note)") }
        for warning in verdict.warnings ?? [] { show("warning: \(warning)") }
        // A phase prints a withheld error at once, so a reason with its placeholder tells the user nothing new.
        let isReasonAlreadyShown = verdict.reason.contains(CaseRecord.withheld)
        if verdict.result != .passed, !isReasonAlreadyShown {
            show("\(verdict.result.rawValue): \(verdict.reason)")
        }
        for advice in verdict.advice ?? [] { show("next: \(advice)") }
    }

    @discardableResult
    private func save(_ text: String) -> String {
        let redacted = evidence.journal.redact(text)
        // A write error is ignored, so that the case still gets its verdict when the disk is full.
        file.withLock { try? $0?.write(contentsOf: Data("\(redacted)\n".utf8)) }
        return redacted
    }
}
