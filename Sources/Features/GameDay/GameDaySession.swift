package import DrillEngine
package import DrillLab
package import DrillManifest
package import Evidence
package import Machines
import Report
import Runbooks

/// Runs a game day: drills each row of the plan in turn, and skips the cases that have already passed or failed.
package struct GameDaySession: Sendable {
    /// Runs some cases of one drill as one run, and returns false if a case ended in an error.
    package typealias Drilling = @Sendable (Selection, Settings) async throws -> Bool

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
        let began = ContinuousClock.now
        var board = try GameDayBoard(state, in: store)
        let open = plan.cases.filter { !board.hasAnswer($0) && !plan.leftOut.contains($0) }
        for (index, row) in plan.rows.enumerated() {
            let asked = plan.asked(in: row).filter { !plan.leftOut.contains($0) }
            let title = "\(row.profile) \(row.drill)"
            let left = asked.filter(open.contains)
            for one in plan.asked(in: row) where plan.leftOut.contains(one) {
                say("\(title) / \(one.name): not run, because it needs another provider")
            }
            guard !asked.isEmpty else { continue }
            guard !left.isEmpty else {
                say("\(title): all \(asked.count) cases have their verdicts already")
                continue
            }
            let done = plan.rows.prefix(index).flatMap(plan.asked).filter(open.contains)
            let ahead = forecast.remaining(
                open.filter { !done.contains($0) }, done: done, in: began.duration(to: .now).seconds)
            say(
                "\(title): \(left.count) of \(asked.count) cases, row \(index + 1) of \(plan.rows.count)"
                    + (ahead.map { "; about \($0.asTime) to go" } ?? ""))
            let isClean = try await drill(left, of: row, on: state)
            board = try GameDayBoard(state, in: store)
            let unanswered = board.unanswered(among: asked)
            if !unanswered.isEmpty {
                say("\(title): neither passed nor failed: \(unanswered.joined(separator: "; "))")
            } else if !isClean {
                state.problems =
                    (state.problems ?? []) + ["\(title): every case has a verdict, but one ended in an error"]
                try shelf.save(state)
            }
        }
        state.running = nil
        try shelf.save(state)
        return state
    }

    /// Drills cases, one run for each provider; an error ends only that run.
    private func drill(_ cases: [AskedCase], of row: RecoveryMap.Row, on day: GameDayState) async throws
        -> Bool
    {
        var isClean = true
        for (provider, own) in Dictionary(grouping: cases, by: { providers[$0] ?? "" }).sorted(by: {
            $0.key < $1.key
        }) {
            var settings = Settings.current.with(profile: row.profile, provider: provider)
            settings.gameDay = day.id
            settings.holdsFailedLabs = false
            do {
                if try await !drill(selection(of: own, in: row), settings) { isClean = false }
            } catch {
                if !Task.isCancelled { Reporter.shared.tell("\(row.profile) \(row.drill): \(error)") }
                isClean = false
            }
            try Task.checkCancellation()
        }
        return isClean
    }

    /// Selects exactly these cases, plus their variants that do not apply, which the run only lists.
    private func selection(of cases: [AskedCase], in row: RecoveryMap.Row) -> Selection {
        let names = cases.map(\.name)
        let variants = plan.variants(in: row)
        var selection = Selection(drills: [row.drill], cases: names)
        guard !variants.isEmpty else { return selection }
        selection.given = (declared[row.profile, default: []] + variants).filter {
            $0.drill == row.drill && names.contains($0.variant?.obstacle == nil ? $0.name : $0.plain.name)
        }
        return selection
    }
}
