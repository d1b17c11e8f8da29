import Basics
import Judges
import Machines

/// The longer quiet run that a spare's keeper makes in advance, so that a change that fails does not wait for it.
extension QuietRuns {
    /// Most changes restart something, and are compared within this time of their first survey.
    var preparedPlan: QuietRun.Plan { .plain(restarts: mayReboot, seconds: 30) }

    private func nameOfTurn() throws -> String { "quiet-\(try lab.key(of: preparedPlan).digest.prefix(16))" }

    /// Whether the sandbox of a quiet run could start at once.
    func hasRoom() async throws -> Bool {
        guard let fixture = maker?.fixture else { return false }
        return try await fixture.builder.hasRoom(for: 1, of: fixture.checkpoint)
    }

    /// Makes it if the host has room, unless the cache has one that stays fresh for the life of a spare.
    package func prepareForChanges() async throws {
        guard let fixture = maker?.fixture,
            await cached(preparedPlan, freshFor: SpareSandbox.lifetime)?.isFresh != true, try await hasRoom()
        else { return }
        try await fixture.environment.runs.inTurn(nameOfTurn()) {
            try await make(preparedPlan, in: .queue) { _ in true }
        }
    }

    /// Returns a run from the cache, and waits for it if a keeper is making it.
    func prepared(_ stage: QuietRun.Plan, say: (String) -> Void) async throws -> QuietRun? {
        let runs = preparedPlan.stages.contains(stage) ? maker?.fixture.environment.runs : nil
        var hasSaid = false
        while true {
            let isBeingMade = try runs?.isTaken(nameOfTurn()) == true
            let run = await cached(stage)
            guard isBeingMade, run?.isFresh != true else { return run }
            if !hasSaid { say("waiting for the quiet run that has begun in the background") }
            hasSaid = true
            try await Task.sleep(for: .milliseconds(250))
        }
    }
}
