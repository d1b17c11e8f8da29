import Evidence
import Foundation
import Ledger

/// All evidence of one case, as far as it can be read.
struct CaseEvidence: Sendable {
    let folder: URL
    /// The verdict; unproven, with the reason, if there is none or it cannot be read.
    @Indirect private(set) var verdict: Verdict
    /// The journal's whole lines.
    let events: [JournalEvent]
    /// The clients' writes, by store.
    let writes: [String: WriteHistory]
    /// What is wrong with the evidence itself, one sentence each.
    let problems: [String]

    /// Reads a case; unreadable files are reported in ``problems``, and never make the case disappear.
    init(_ found: VerdictList.Case) {
        folder = found.folder
        verdict = found.verdict
        guard !found.verdict.quotesBackup(in: found.folder) else {
            self.events = []
            self.writes = [:]
            self.problems = ["The journal and the ledger are left out, since they may quote a real backup."]
            return
        }
        var problems: [String] = []
        var events: [JournalEvent] = []
        var writes: [String: WriteHistory] = [:]
        do {
            let journal = try Journal.read(found.folder.appending(path: CaseFiles.journal))
            events = journal.events
            if journal.tornTail != nil {
                problems.append("The journal's last line was cut off and is left out.")
            }
        } catch {
            problems.append("The journal cannot be read: \(error).")
        }
        let ledger = found.folder.appending(path: CaseFiles.ledger)
        if FileManager.default.fileExists(atPath: ledger.path) {
            do {
                let journal = try LedgerJournal(contentsOf: ledger.path)
                writes = journal.stores.mapValues(\.history)
                if journal.isTorn { problems.append("The ledger's last line was cut off and is left out.") }
            } catch {
                problems.append("The ledger cannot be read: \(ledger.path): \(error).")
            }
        }
        self.events = events
        self.writes = writes
        self.problems = problems
    }

    /// The time of the first event of a kind, in seconds since the journal began.
    func moment(_ kind: JournalEntry.Kind) -> Double? { events.moment(kind) }

    /// The injected fault, from the verdict, or from the journal if the case was killed before it had a verdict.
    var fault: Verdict.Fault? {
        verdict.fault
            ?? events.lazy.compactMap { event -> Verdict.Fault? in
                guard case .inject(let fault) = event.entry else { return nil }
                return .init(
                    kind: fault.fault, target: fault.target, confirmed: moment(.confirmed) != nil)
            }.first
    }

    /// The declared seconds of a person's steps, which the drill did not wait for; nil if unknown.
    ///
    /// The verdict's recovery includes them. The time in the journal, from the first injection to the last `whole`,
    /// does not.
    var declaredSeconds: Double? {
        guard let recovery = verdict.recoverySeconds, let injected = moment(.inject),
            let whole = events.last(where: { $0.entry.kind == .whole })?.at
        else { return nil }
        return max(0, recovery + (verdict.waitedSeconds ?? 0) - (whole - injected))
    }
}
