package import DrillEngine
package import DrillLab
package import DrillManifest
package import Evidence
package import Machines
import Report
import Runbooks

/// Runs a game day: the cases of a profile share one queue, without those that have already passed or failed.
package struct GameDaySession: Sendable {
    /// Runs some cases of one profile as one run, and returns the titles of those that ended in an error.
    package typealias Drilling = @Sendable (Selection, Settings) async throws -> [String]

    private let plan: GameDayPlan
    private let store: EvidenceStore
    private let providers: [AskedCase: String]
    /// The cases of each profile; their variants are in the plan.
    private let declared: [String: [DrillCase]]
    private let say: @Sendable (String) -> Void
    private let drill: Drilling

    /// Prepares a game day, in which each case runs on the fastest provider that can represent it.
    package init(
        _ plan: GameDayPlan, of profiles: [Profile], on fastestFirst: [any Provider],
        in store: EvidenceStore,
        say: @escaping @Sendable (String) -> Void,
        drill: @escaping Drilling
    ) {
        self.plan = plan
        self.store = store
        self.say = say
        self.drill = drill
        var providers: [AskedCase: String] = [:]
        for profile in profiles {
            let candidates = fastestFirst.filter { $0.name == profile.defaultProvider } + fastestFirst
            for one in profile.drills.flatMap(\.cases) + plan.variants[profile.name, default: []] {
                providers[AskedCase(profile: profile.name, drill: one.drill, case: one.name)] =
                    plan.provider ?? candidates.first { one.missing(from: $0).isEmpty }?.name
            }
        }
        self.providers = providers
        declared = Dictionary(profiles.map { ($0.name, $0.drills.flatMap(\.cases)) }) { first, _ in first }
    }

    /// Drills everything that is left of the game day, until the task is cancelled.
    package func hold(_ begun: GameDayState) async throws -> GameDayState {
        var state = begun
        let shelf = GameDayShelf(of: store)
        let forecast = GameDayForecast(try RunHistory(of: store))
        state.running = .current
        try shelf.save(state)
        let open = forecast.longestFirst(try openCases(of: state), in: plan)
        let progress = Task { await sayProgress(of: open, on: begun, by: forecast) }
        defer { progress.cancel() }
        for profile in plan.profiles {
            let byProvider = Dictionary(grouping: open.filter { $0.profile == profile }) {
                providers[$0] ?? ""
            }
            for (provider, cases) in byProvider.sorted(by: { $0.key < $1.key }) {
                let thrown = await drill(cases, of: profile, on: provider, in: state)
                let board = try GameDayBoard(state, in: store)
                // A case with a verdict is not run again, so its error must outlive a Ctrl-C.
                for one in cases where thrown.contains(one.title) && board.hasAnswer(one) {
                    let problem = "\(profile) \(one.title): it has a verdict, but ended in an error"
                    state.problems = (state.problems ?? []) + [problem]
                    try shelf.save(state)
                }
                try Task.checkCancellation()
                let unanswered = board.unanswered(among: cases).map(\.title).joined(separator: "; ")
                if !unanswered.isEmpty { say("\(profile): neither passed nor failed: \(unanswered)") }
            }
        }
        state.running = nil
        try shelf.save(state)
        return state
    }

    /// Returns the cases that are left to run, and says why the others are not.
    private func openCases(of day: GameDayState) throws -> [AskedCase] {
        let board = try GameDayBoard(day, in: store)
        return plan.rows.flatMap { row in
            let title = "\(row.profile) \(row.drill)"
            for one in plan.asked(in: row) where plan.leftOut.contains(one) {
                say("\(title) / \(one.name): not run, because it needs another provider")
            }
            let asked = plan.asked(in: row).filter { !plan.leftOut.contains($0) }
            let open = board.unanswered(among: asked)
            if open.isEmpty, !asked.isEmpty {
                say("\(title): all \(asked.count) cases have their verdicts already")
            }
            return open
        }
    }

    /// Says every five minutes how far the day is.
    private func sayProgress(of cases: [AskedCase], on day: GameDayState, by forecast: GameDayForecast) async
    {
        let began = ContinuousClock.now
        repeat {
            guard !cases.isEmpty, let board = try? GameDayBoard(day, in: store) else { continue }
            let done = cases.filter(board.hasAnswer)
            let ahead = forecast.remaining(
                cases.filter { !done.contains($0) }, done: done, in: began.duration(to: .now).seconds)
            say(
                "\(done.count) of \(cases.count) cases are done"
                    + (ahead.map { "; about \($0.asTime) to go" } ?? ""))
        } while (try? await Task.sleep(for: .seconds(300))) != nil
    }

    /// Drills cases in their order as one run, and returns the titles of those that ended in an error.
    private func drill(_ cases: [AskedCase], of profile: String, on provider: String, in day: GameDayState)
        async -> [String]
    {
        var settings = Settings.current.with(profile: profile, provider: provider)
        settings.gameDay = day.id
        settings.holdsFailedLabs = false
        do {
            return try await drill(selection(of: cases, in: profile), settings)
        } catch {
            guard !Task.isCancelled else { return [] }
            Reporter.shared.tell("\(profile): \(error)")
            return cases.map(\.title)
        }
    }

    /// Selects exactly these cases, plus their variants that do not apply, which the run only lists.
    private func selection(of cases: [AskedCase], in profile: String) -> Selection {
        let known = declared[profile, default: []] + plan.variants[profile, default: []]
        var selection = Selection()
        selection.given = cases.flatMap { asked in
            known.filter { one in
                one.drill == asked.drill
                    && asked.name == (one.variant?.obstacle == nil ? one.name : one.plain.name)
            }
        }
        return selection
    }
}

extension AskedCase {
    fileprivate var title: String { "\(drill) / \(name)" }
}
