import ArgumentParser
import Boundary
import Evidence
import Foundation
import Judges
import Ledger

/// Judges the ledger of a finished case again.
struct Recheck: ParsableCommand {
    static let configuration = CommandConfiguration(
        abstract: "Check a case's ledger again, without starting machines.",
        discussion: """
            Reads ledger.jsonl, in which the clients recorded their writes, and prints for each store what \
            happened to them. Outages are measured from the fault's time in the case's journal, or from \
            --since. If the verdict allows the loss of writes whose only copy was destroyed, they are \
            reported as lost, but not as an error.

            A case that has not passed also keeps local/record.json. Name that file to judge the whole case again.

            Exits 0 when every store was read back and nothing is lost, duplicated, corrupted or invented, \
            1 otherwise, 2 when the ledger cannot be read.

            Example:
              $ drillctl recheck evidence/latest/NodeKill/pi2-not-leading
            """)

    @Argument(help: "The folder of a case, its ledger.jsonl, or its record.json.") var path: String
    @Option(
        help: ArgumentHelp(
            "Seconds from the case's start to the fault. By default read from its journal.",
            valueName: "seconds"))
    var since: Double?

    func validate() throws {
        guard let since, !(0...86400).contains(since) else { return }
        throw ValidationError("--since takes seconds from the case's start to the fault: 0 to 86400")
    }

    func run() throws {
        guard !path.hasSuffix(CaseFiles.record) else { return try replay() }
        let isFolder = HostFiles.isFolder(path)
        let ledger = isFolder ? "\(path)/\(CaseFiles.ledger)" : path
        guard FileManager.default.fileExists(atPath: ledger) else {
            throw DrillError(
                "there is no ledger \(ledger)", next: "name the folder of a case: evidence/latest/DRILL/CASE")
        }
        let journal = try LedgerJournal(contentsOf: ledger)
        let known = try isFolder ? Known(folder: path) : nil
        let moment = since ?? known?.injected
        let accounts = journal.accounts(since: moment, conceding: known?.concessions ?? [:])
        guard !accounts.isEmpty else { throw LedgerError(problem: "\(ledger) names no store") }
        print(Self.table(accounts, since: moment))
        if journal.isTorn {
            tell("the last line is incomplete and was ignored: the client was killed or the disk was full")
        }
        for note in journal.notes { tell("the client noted: \(note)") }
        for account in accounts where !account.judgement.conceded.isEmpty {
            tell(
                "\(account.store): lost, but allowed, since no backup had them: "
                    + LedgerAccount.ranges(account.judgement.conceded))
        }
        for complaint in accounts.compactMap(\.complaint) { tell(complaint) }
        if !accounts.allSatisfy({ $0.judgement.isSound == true }) { throw ExitStatus.no }
    }

    private func replay() throws {
        let record: CaseRecord
        do {
            record = try JSONDecoder().decode(CaseRecord.self, from: Data(contentsOf: URL(filePath: path)))
        } catch {
            throw DrillError(
                "\(path) cannot be read", lastSeen: error.localizedDescription,
                next: "check the path, and use the version of drillctl that has written it")
        }
        let verdict = Ruling.verdict(on: record)
        print(VerdictList(run: "of this record", with: verdict).table(), terminator: "")
        if verdict.result != .passed { throw ExitStatus.no }
    }

    /// The fault's time and the allowed losses, from the case's journal and verdict; nil without a journal.
    private struct Known {
        /// When the fault was injected, in seconds since the case's start.
        var injected: Double?
        /// For each store, the seconds of the case in which writes may be lost, because its backups lag behind.
        var concessions: [String: ClosedRange<Double>]

        /// Reads the journal and the verdict of a case; throws if one of them exists but cannot be read.
        init?(folder: String) throws {
            let journal = "\(folder)/\(CaseFiles.journal)"
            guard FileManager.default.fileExists(atPath: journal) else { return nil }
            let events = try Journal.read(URL(filePath: journal)).events
            injected = events.moment(.inject)
            concessions =
                try Self.verdict(folder)?.ledger.concessions(from: injected, until: events.moment(.confirmed))
                ?? [:]
        }

        private static func verdict(_ folder: String) throws -> Verdict? {
            let file = "\(folder)/\(CaseFiles.verdict)"
            guard FileManager.default.fileExists(atPath: file) else { return nil }
            do {
                return try Verdict(contentsOf: URL(filePath: file))
            } catch {
                throw DrillError(
                    "cannot tell which losses are allowed", lastSeen: "\(error)",
                    next: "restore \(file), or name \(folder)/\(CaseFiles.ledger) alone")
            }
        }
    }

    private static func table(_ accounts: [LedgerAccount], since: Double?) -> String {
        let heads = [
            "STORE", "ACKNOWLEDGED", "REFUSED", "UNKNOWN", "RECOVERED", "LOST", "DUPLICATED", "CORRUPTED",
            "INVENTED", "OUTAGE", "GAP", "SOUND",
        ]
        let rows = accounts.map { account in
            let judgement = account.judgement
            let sound = judgement.isSound.map { $0 ? "yes" : "no" } ?? "unknown"
            let counts = [
                judgement.acknowledged, judgement.refused, judgement.unknown, judgement.recovered.count,
                judgement.lost.count, judgement.duplicated.count, judgement.corrupted.count,
                judgement.invented.count,
            ]
            let outage = since == nil ? "-" : account.outage?.asTime ?? "not back"
            return [account.store] + counts.map(String.init)
                + [outage, account.longestGap?.asTime ?? "-", sound]
        }
        return Table.columns([heads] + rows)
    }
}
