import ArgumentParser
import Evidence
import Foundation
import Report

/// Lists all runs in the evidence folder, and the results of each case over them.
struct History: ParsableCommand {
    static let configuration = CommandConfiguration(
        abstract: "List all runs, and each case's recovery times across them.",
        discussion: """
            Reads the verdicts of every run in the evidence folder, or of the runs that you name. For each \
            case it prints how often it passed, its latest, median and worst recovery time, its budget, and \
            how flaky it is. Flakiness counts only finished runs of the section's latest text. It shows how \
            many of them did not pass, and how high the true failure rate may be (one-sided 95 % bound of \
            Clopper and Pearson, 1934; after n passes about 3/n). Finally it prints why each of those runs \
            did not pass.

            Exits 0, or 2 when the folder cannot be read or lacks a run that you named.

            Examples:
              $ drillctl history
              $ drillctl history --json | jq '.cases[] | {case, entries: (.entries | length)}'
            """)

    @Argument(help: "The runs to read. By default all.") var runs: [String] = []
    @Flag(help: "Print one JSON object.") var json = false

    func run() throws {
        let store = Verdicts.store
        let history = try RunHistory(of: store, only: runs.isEmpty ? nil : Set(runs))
        if json {
            print(try EvidenceJSON.text(history))
        } else if history.runs.isEmpty {
            print("there is no run in \(store.root.path) yet: run 'drillctl run'")
        } else {
            let parts = [Self.table(history.runs), Self.table(history.cases), Self.reasons(history.cases)]
            print(parts.filter { !$0.isEmpty }.joined(separator: "\n\n"))
        }
    }

    private static func table(_ runs: [RunHistory.Run]) -> String {
        let heads = ["RUN", "PROFILE", "COMMIT", "PASSED", "FAILED", "UNPROVEN", "LOST", "TOOK", "GAME DAY"]
        let rows = runs.map { run -> [String] in
            let commit = run.commit.map { $0.prefix(8) + (run.dirty == false ? "" : "+") } ?? "-"
            let counts = Verdict.Result.allCases.map { "\(run.counts[$0.rawValue] ?? 0)" }
            return [run.name, run.profile ?? "-", commit] + counts + [
                "\(run.lost) of \(run.acknowledged)", run.tookSeconds?.asTime ?? "-", run.gameDay ?? "-",
            ]
        }
        return Table.columns([heads] + rows)
    }

    private static func table(_ cases: [CaseHistory]) -> String {
        let heads = ["CASE", "RUNS", "PASSED", "RECOVERY", "MEDIAN", "WORST", "BUDGET", "FLAKES"]
        let rows = cases.map { one in
            [
                name(one), "\(one.entries.count)",
                "\(one.entries.count { $0.result == .passed })", one.latestRecovery?.asTime ?? "-",
                one.median?.asTime ?? "-",
                one.recoveries.max()?.asTime ?? "-", one.entries.last?.budgetSeconds?.asTime ?? "-",
                one.flakeWords,
            ]
        }
        return Table.columns([heads] + rows)
    }

    /// One line for each time that a case did not pass, with the reason.
    private static func reasons(_ cases: [CaseHistory]) -> String {
        cases.flatMap { one in
            one.misses.map {
                "\($0.result.rawValue) in \($0.run): \(name(one)): \($0.reason)".withoutControls
            }
        }.joined(separator: "\n")
    }

    private static func name(_ one: CaseHistory) -> String {
        "\(one.profile) \(one.drill) / \(one.case)".withoutControls
    }
}
