import Evidence

/// The whole report as the template needs it.
struct ReportPage {
    /// One verdict's count.
    struct Count {
        let number: Int
        let result: String
    }

    /// A case without a verdict, as a row of the table of cases.
    struct Absent {
        let absentName: String
        let missing: String
        let command: String
    }

    /// A note that several cases have, which is shown once.
    struct SharedNote {
        let about: String
        let text: String
    }

    let title: String
    let headline: String
    let headlineKind: String
    let summary: String
    let counts: [Count]
    let misses: [CasePage]
    let sharedNotes: [SharedNote]
    let neverBegun: [String]
    let notRun: [Absent]
    let badNight: NightTable?
    var dataTables: [DataTable] = []
    /// What makes verdicts worthless whatever they say; shown above the cases.
    var alerts: [String]
    /// The one-line warning that the lab is not prod; nil if nothing is known to differ.
    let caveat: String?
    let hasMisses: Bool
    let showsProvider: Bool
    let runs: [RunPage]
    let cases: [CasePage]
    let hasNoCase: Bool
    /// Whether the report is about one change, which then comes first and needs no table of cases.
    let isOneChange: Bool
    let trends: [TrendPage]
    let style: String

    init(_ runs: [RunEvidence], asked: [AskedCase], history: RunHistory, title: String, style: String) {
        let found = runs.flatMap(\.cases)
        let attendance = Attendance(found.map(\.verdict), asked: asked)
        let verdicts = found.indices.filter(attendance.counting.contains).map { found[$0].verdict }
        // Two profiles may have drills and cases of the same name.
        let profiles = Set(runs.compactMap(\.record?.profile) + asked.map(\.profile))
        func name(_ one: AskedCase) -> String {
            "\(one.drill) / \(one.name)" + (profiles.count > 1 ? " (\(one.profile))" : "")
        }
        // Failures come first. A run's own order is that of its folders, and a game day's that of its budgets.
        func place(_ index: Int) -> (Int, String, String, Int) {
            let verdict = found[index].verdict
            let rank = [.failed: 0, .unproven: 1][
                attendance.counting.contains(index) ? verdict.result : .passed]
            return (rank ?? 2, verdict.drill, verdict.case, index)
        }
        let all = found.enumerated().map {
            CasePage(
                $1, named: name(AskedCase(of: $1.verdict)), number: $0 + 1,
                isRepeated: !attendance.counting.contains($0))
        }
        let cases = found.indices.sorted { place($0) < place($1) }.map { all[$0] }
        var seen: Set<String> = []
        let shared = cases.flatMap(\.notes).filter { note in
            seen.insert(note).inserted && cases.count { $0.notes.contains(note) } > 1
        }
        sharedNotes = shared.map { note in
            SharedNote(
                about: cases.filter { $0.notes.contains(note) }.map(\.name).joined(separator: "; "),
                text: note)
        }
        self.cases = cases.map { one in
            var one = one
            one.notes.removeAll(where: shared.contains)
            return one
        }
        // A case that another of these runs drilled, or that was asked for, has its row already.
        var listed = Set(found.map { AskedCase(of: $0.verdict) } + asked)
        notRun = runs.flatMap { run in
            run.skipped.compactMap { one in
                let key = AskedCase(
                    profile: run.record?.profile ?? "unknown", drill: one.drill, case: one.case)
                guard one.reason == nil, listed.insert(key).inserted else { return nil }
                return Absent(
                    absentName: name(key), missing: one.missingCapabilities.joined(separator: ", "),
                    command: one.command)
            }
        }
        badNight = NightTable(
            attendance.counting.sorted().map { (found[$0].verdict, all[$0].anchor) },
            skipped: runs.flatMap { run in run.skipped.map { ($0, run.record?.profile ?? "unknown") } },
            naming: name)
        showsProvider = Set(found.map(\.verdict.sandbox.provider)).subtracting(["unknown"]).count > 1
        let results = verdicts.map(\.result) + attendance.neverBegun.map { _ in .unproven }
        neverBegun = attendance.neverBegun.map(name)
        misses = cases.filter { $0.failing != nil && !$0.isRepeated }
        hasMisses = !misses.isEmpty || !neverBegun.isEmpty
        hasNoCase = found.isEmpty && neverBegun.isEmpty && notRun.isEmpty
        self.runs = runs.reduce(into: []) { $0.append(RunPage($1, after: $0)) }
        alerts = Self.alerts(self.runs, verdicts)
        caveat = Self.caveat(self.runs)
        self.title = title
        self.style = style
        counts =
            Verdict.Result.allCases.map { result in
                Count(number: results.count { $0 == result }, result: result.rawValue)
            } + (notRun.isEmpty ? [] : [Count(number: notRun.count, result: "not run")])
        let change = neverBegun.isEmpty && notRun.isEmpty ? found.map(\.verdict).onlyChange : nil
        isOneChange = change != nil
        (headline, headlineKind) = change.map(Self.headline) ?? Self.headline(results, notRun: notRun.count)
        summary = Self.summary(runs, verdicts)
        trends = TrendPage.all(history, drills: Set(verdicts.map { [$0.sandbox.profile, $0.drill] }))
    }

    private static func alerts(_ runs: [RunPage], _ verdicts: [Verdict]) -> [String] {
        var alerts: [String] = []
        for run in runs {
            let own =
                (run.isolationKind == "passed" ? [] : [run.isolation])
                + run.drifts.map { "\($0.key) is not as declared: \($0.value)." }
            alerts += own.map { runs.count > 1 ? "Run \(run.runName): \($0)" : $0 }
        }
        if verdicts.contains(where: { $0.mutation != nil }) {
            alerts.append(
                "These drills were altered on purpose. They count for neither the gate nor the map.")
        }
        return alerts
    }

    private static func caveat(_ runs: [RunPage]) -> String? {
        let parts = Set(runs.flatMap(\.standIns).map(\.component)).count
        guard parts > 0 else { return nil }
        return "The lab is not prod: \(parts == 1 ? "1 part is" : "\(parts) parts are") replaced or absent."
    }

    private static func headline(of change: Verdict) -> (String, String) {
        let words = change.result == .unproven ? "is unproven" : change.result.rawValue
        return ("The change \(words)", change.result.rawValue)
    }

    private static func headline(_ results: [Verdict.Result], notRun: Int) -> (String, String) {
        let passed = results.count { $0 == .passed }
        let failed = results.count { $0 == .failed }
        if results.isEmpty { return ("No case was run", "unproven") }
        if passed == results.count, notRun > 0 {
            return ("\(passed) of \(passed + notRun) cases passed, \(notRun) not run", "passed")
        }
        if passed == results.count {
            return (passed == 1 ? "The one case passed" : "All \(passed) cases passed", "passed")
        }
        if failed > 0 { return ("\(failed) of \(results.count) cases failed", "failed") }
        let unproven = results.count - passed
        return ("\(unproven) of \(results.count) cases \(unproven == 1 ? "is" : "are") unproven", "unproven")
    }

    private static func summary(_ runs: [RunEvidence], _ verdicts: [Verdict]) -> String {
        let began = runs.compactMap(\.record?.started).min() ?? verdicts.map(\.started).min()
        var parts: [String] = []
        if let began { parts.append("Started \(ReportWords.moment(began))") }
        let labs = runs.compactMap(\.record).map(Verdict.Sandbox.init(of:)).filter { $0.profile != "unknown" }
        parts += Set(labs.map { "profile \($0.profile) on \($0.providerDescription)" }).sorted()
        let commits = Set(runs.map { ReportWords.commit($0.record?.commit, dirty: $0.record?.dirty) })
            .sorted()
        parts.append("commit \(commits.joined(separator: "; "))")
        return parts.joined(separator: ", ") + "."
    }
}
