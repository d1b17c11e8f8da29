package import Evidence
import Foundation

/// Runs in the evidence folder, and each case's results over them.
package struct RunHistory: Sendable, Encodable {
    /// One run in short.
    package struct Run: Sendable, Encodable, Equatable {
        package var name: String
        /// When it opened; nil if `run.json` cannot be read.
        package var started: Timestamp?
        /// The lab's profile.
        package var profile: String?
        /// The commit of the checkout.
        package var commit: String?
        /// Whether the checkout differed from the commit.
        package var dirty: Bool?
        /// The game day that it was part of.
        package var gameDay: String?
        /// The number of cases with each result, by the result's name.
        package var counts: [String: Int]
        /// How many writes were acknowledged in its cases.
        package var acknowledged: Int
        /// How many of the acknowledged writes are lost, allowed losses included.
        package var lost: Int
        /// From its opening to the end of its last case, in seconds.
        package var tookSeconds: Double?
    }

    /// The runs, oldest first.
    package let runs: [Run]
    /// The cases, sorted by profile, drill and name; an unreadable verdict counts in its run but belongs to no case.
    package let cases: [CaseHistory]

    /// Reads the runs of a store that have these names, or all.
    ///
    /// - Throws: `EvidenceError` when its folder cannot be listed, or has no run of such a name.
    package init(of store: EvidenceStore, only names: Set<String>? = nil) throws {
        var runs: [Run] = []
        var entries: [[String]: [(Verdict, CaseHistory.Entry)]] = [:]
        for name in try names?.sorted() ?? store.runs() {
            let list = try store.verdicts(run: name)
            let record = try? RunRecord(run: store.runFolder(name))
            runs.append(Self.run(name, record, list.verdicts))
            for verdict in list.verdicts where verdict.sandbox.profile != Verdict.Sandbox().profile {
                let key = [verdict.sandbox.profile, verdict.drill, verdict.case]
                entries[key, default: []].append((verdict, Self.entry(verdict, run: name)))
            }
        }
        self.runs = runs
        cases = entries.sorted { $0.key.lexicographicallyPrecedes($1.key) }.map { key, found in
            let found = found.sorted { $0.1.started < $1.1.started }
            return CaseHistory(
                profile: key[0], drill: key[1], case: key[2],
                section: found.last?.0.section?.title ?? "", entries: found.map(\.1))
        }
    }

    private static func run(_ name: String, _ record: RunRecord?, _ verdicts: [Verdict]) -> Run {
        let counts = Dictionary(grouping: verdicts, by: \.result.rawValue).mapValues(\.count)
        let last = verdicts.compactMap(\.finished).max()
        return Run(
            name: name, started: record?.started, profile: record?.profile, commit: record?.commit,
            dirty: record?.dirty, gameDay: record?.gameDay, counts: counts,
            acknowledged: verdicts.reduce(0) { $0 + $1.ledger.acknowledged },
            lost: verdicts.reduce(0) { $0 + ($1.ledger.lost ?? 0) },
            tookSeconds: record.flatMap { record in last.map { $0.seconds(since: record.started) } })
    }

    private static func entry(_ verdict: Verdict, run: String) -> CaseHistory.Entry {
        CaseHistory.Entry(
            run: run, started: verdict.started, result: verdict.result, reason: verdict.reason,
            wasCutOff: verdict.isCutOff,
            recoverySeconds: verdict.recoverySeconds, budgetSeconds: verdict.budgetSeconds,
            tookSeconds: verdict.finished.map { $0.seconds(since: verdict.started) },
            section: verdict.section?.sha256)
    }
}
