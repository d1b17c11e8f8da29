import Basics
import Judges
import Machines

/// The longer quiet runs that a spare's keeper makes in advance, so that a change that fails does not wait for them.
extension QuietRuns {
    /// Most changes are compared within this time of their first survey.
    private static let seconds = 60

    /// A change that restarts nothing is compared with a run that does not.
    private var plansForChanges: [QuietRun.Plan] {
        ((mayReboot ? [true] : []) + [false]).map { .plain(restarts: $0, seconds: Self.seconds) }
    }

    private func nameOfTurn(for plan: QuietRun.Plan) throws -> String {
        "quiet-\(try lab.key(of: plan).digest.prefix(16))"
    }

    /// Makes those that are missing or would not stay fresh, while the host has room.
    package func prepareForChanges() async throws {
        guard let fixture = maker?.fixture else { return }
        for plan in plansForChanges {
            guard await cached(plan, freshFor: SpareSandbox.lifetime)?.isFresh != true else { continue }
            guard try await fixture.builder.hasRoom(for: 1, of: fixture.checkpoint) else { return }
            try await fixture.environment.runs.inTurn(nameOfTurn(for: plan)) {
            } _: {
                try await make(plan, in: .queue) { _ in true }
            }
        }
    }

    /// Returns a run from the cache, and waits for it if a keeper is making it.
    func prepared(_ stage: QuietRun.Plan, say: (String) -> Void) async throws -> QuietRun? {
        let turn = try plansForChanges.first { $0.stages.contains(stage) }.map(nameOfTurn)
        var hasSaid = false
        while true {
            let isBeingMade = turn.flatMap { maker?.fixture.environment.runs.isTaken($0) } == true
            let run = await cached(stage)
            guard isBeingMade, run?.isFresh != true else { return run }
            if !hasSaid { say("waiting for the quiet run that has begun in the background") }
            hasSaid = true
            try await Task.sleep(for: .milliseconds(250))
        }
    }
}
