import Basics
package import Foundation

/// Protects evidence of 1.6.0 and older, where `drills.backupOutput` stored output that may quote a real backup.
///
/// The chain does not allow such a case to be edited, so its details are dropped whenever it is read, and it is never
/// published. Scripts/git/send-evidence.sh has the same rule for commits.
extension Verdict {
    /// Whether the case's journal in `folder` has output that may quote a real backup.
    package func quotesBackup(in folder: URL) -> Bool {
        guard backups != nil || finished == nil else { return false }
        guard let journal = try? Journal.read(folder.appending(path: CaseFiles.journal)) else {
            return backups != nil
        }
        var hasReadBackup = false
        for event in journal.events {
            switch event.entry {
            // The verdict of a case that was killed does not name its backups.
            case .stepStarted(let step) where backups != nil || step.command.contains(/[\s<='"]\/backups\b/):
                hasReadBackup = true
            case .stepFinished(let step) where hasReadBackup && step.stdout != .withheld: return true
            case .logged where hasReadBackup: return true
            default: break
            }
        }
        return false
    }

    /// The same verdict, or only its names, times and counts if it may quote a backup.
    func withoutBackupOutput(in folder: URL) -> Verdict {
        guard finished != nil, quotesBackup(in: folder) else { return self }
        var plain = Verdict(drill: drill, case: self.case, started: started)
        plain.reason =
            "the details are withheld, since an older drillctl has stored output that may quote the backup"
        plain.result = result
        plain.cause = cause
        plain.kind = kind
        plain.base = base
        plain.section = section
        plain.mapRowSHA256 = mapRowSHA256
        plain.drillSHA256 = drillSHA256
        plain.mutation = mutation
        plain.badNight = badNight
        plain.fault = fault
        plain.steps = steps
        plain.recoverySeconds = recoverySeconds
        plain.budgetSeconds = budgetSeconds
        plain.outageSeconds = outageSeconds
        plain.ledger = ledger
        plain.backups = backups
        plain.sandbox = sandbox
        plain.finished = finished
        plain.commit = commit
        plain.dirty = dirty
        return plain
    }
}

extension EvidenceStore {
    /// Why this evidence must not leave this computer, and what to do; nil if no case in it may quote a backup.
    package var backupOutputProblem: String? {
        let folders = [root.path, mutations.root.path].flatMap { root in
            Files.caseFolders(below: root).map { "\(root)/\($0)" }
        }
        let quoting = folders.first { folder in
            // Few verdicts have backups, and searching for the key is much quicker than decoding them all.
            let data = try? Files.data(
                of: "\(folder)/\(CaseFiles.verdict)", atMost: CaseFiles.largestInMegabytes)
            guard let data, data.range(of: Data(#""backups""#.utf8)) != nil,
                let verdict = try? EvidenceJSON.decoder.decode(Verdict.self, from: data)
            else { return false }
            return verdict.backups != nil && verdict.quotesBackup(in: URL(filePath: folder))
        }
        guard let quoting else { return nil }
        return
            "\(quoting) may quote your real backup, since an older drillctl has stored its output; "
            + "move \(root.path) out of the repository, keep it private, and run that case again (see drillctl's CHANGELOG.md)"
    }
}
