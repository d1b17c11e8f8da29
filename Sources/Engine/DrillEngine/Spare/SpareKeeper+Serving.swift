import Boundary
import DrillLab
import DrillManifest
import Machines

extension SpareKeeper {
    /// Measures what a change needs to know of a lab.
    ///
    /// It calls its second argument when only work is left that few changes need.
    package typealias Study = @Sendable (DrillFixture, () async -> Void) async throws -> Void

    /// Prepares a lab, and keeps its spare until a command has used it, it has expired, or another lab needs the room.
    package func serve(_ lab: DrillEnvironment, study: @escaping Study) async throws {
        var lab = lab
        lab.settings.usesSpares = false
        guard try await announce(lab.builder(), in: lab.runs) else { return }
        let lender = Lender(keeper: self)
        try await withThrowingTaskGroup(of: Void.self) { [lab] group in
            group.addTask { try await lender.run(lab.prepare(), study: study) }
            group.addTask {
                while await !lab.runs.isRoomWanted() || isClaimed {
                    try await Task.sleep(for: .milliseconds(250))
                }
                lab.say("another lab needs the room")
            }
            defer { group.cancelAll() }
            try await group.next()
        }
    }
}

/// The keeper's own side of a loan.
private actor Lender {
    private let keeper: SpareKeeper
    private let spare = SpareSandbox(purpose: "a spare for the next command")
    private var studying: Task<Void, Never>?
    private var isStudied = false
    private var isReady = false

    init(keeper: SpareKeeper) { self.keeper = keeper }

    /// The study goes on while the spare is used, since its borrower needs the results.
    func run(_ fixture: DrillFixture, study: @escaping SpareKeeper.Study) async throws {
        let hasRoomForBoth = try await fixture.builder.hasRoom(for: 2, of: fixture.checkpoint)
        studying = Task {
            // A failure shows again in the command that needs the study, and is explained there.
            try? await study(fixture) { await self.giveWayToSpare() }
            isStudied = true
        }
        var failure: (any Error)?
        do {
            if let request = try await awaitRequest(for: fixture, startsAtOnce: hasRoomForBoth) {
                try await answer(request, of: fixture)
            }
        } catch { failure = error }
        studying?.cancel()
        await spare.discard()
        await studying?.value
        if let failure { throw failure }
    }

    private func giveWayToSpare() async {
        isStudied = true
        while !isReady, (try? await Task.sleep(for: .milliseconds(250))) != nil {}
    }

    /// Returns nil once there is nothing left to do or to lend.
    private func awaitRequest(for fixture: DrillFixture, startsAtOnce: Bool) async throws -> SpareKeeper
        .Request?
    {
        var isWanted = fixture.checkpoint.virtualization == nil
        var lastUnclaimed = ContinuousClock.now
        // A command that has claimed the spare asks for it at once, unless it has died.
        while await spare.isThere || isWanted || !isStudied, .now < lastUnclaimed + .seconds(10) {
            if isWanted, startsAtOnce || isStudied {
                await spare.prepare(fixture.checkpoint, of: fixture.environment.profile, by: fixture.builder)
                isWanted = false
            }
            if !isReady, await spare.isReady {
                isReady = true
                fixture.environment.say("the spare is ready")
            }
            if let request = SpareKeeper.Request.take(from: keeper.folder) { return request }
            if !keeper.isClaimed { lastUnclaimed = .now }
            try await Task.sleep(for: .milliseconds(50))
        }
        return nil
    }

    /// Lends the spare if there is a good one, and waits until the command needs nothing more.
    private func answer(_ request: SpareKeeper.Request, of fixture: DrillFixture) async throws {
        func wait(while isNeeded: () -> Bool) async throws {
            while isNeeded(), request.asker.isAlive {
                // The command may hold the room that the study waits for. It then makes the rest by itself.
                if try await fixture.builder.waiting() > 0 { studying?.cancel() }
                try await Task.sleep(for: .milliseconds(100))
            }
        }
        if request.question != fixture.checkpoint.entry.path { await spare.discard() }
        guard let taken = await spare.take() else {
            request.answer(nil)
            return try await wait { !isStudied }
        }
        try await taken.sandbox.closing { sandbox in
            request.answer(
                .init(sandbox: try await sandbox.lend(), reading: taken.reading, began: taken.began))
            try await wait { sandbox.namespace.isOpen }
        }
    }
}
