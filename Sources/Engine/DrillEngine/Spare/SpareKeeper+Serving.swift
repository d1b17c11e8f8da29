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
        let lender = Lender(folder: folder)
        try await withThrowingTaskGroup(of: Void.self) { [lab] group in
            group.addTask { try await lender.run(lab.prepare(), study: study) }
            group.addTask {
                try await lender.waitUntilInTheWay(in: lab.runs)
                lab.say("another lab needs the room")
            }
            defer { group.cancelAll() }
            try await group.next()
        }
    }
}

/// The keeper's own side of a loan.
private actor Lender {
    private let folder: String
    private let spare = SpareSandbox(purpose: "a spare for the next command")
    private var isStudied = false
    private var isReady = false
    private var hasLent = false

    init(folder: String) { self.folder = folder }

    func waitUntilInTheWay(in runs: RunFolders) async throws {
        while await !runs.isRoomWanted() || hasLent { try await Task.sleep(for: .milliseconds(250)) }
    }

    /// The study goes on while the spare is used, since its borrower needs the results.
    func run(_ fixture: DrillFixture, study: @escaping SpareKeeper.Study) async throws {
        let hasRoomForBoth = try await fixture.builder.hasRoom(for: 2, of: fixture.checkpoint)
        async let _: Void = complete(study, of: fixture)
        do { try await keepSpare(of: fixture, atOnce: hasRoomForBoth) } catch {
            await spare.discard()
            throw error
        }
    }

    private func complete(_ study: SpareKeeper.Study, of fixture: DrillFixture) async {
        // A failure shows again in the command that needs the study, and is explained there.
        try? await study(fixture) { await giveWayToSpare() }
        isStudied = true
    }

    private func giveWayToSpare() async {
        isStudied = true
        while !isReady, (try? await Task.sleep(for: .milliseconds(250))) != nil {}
    }

    private func keepSpare(of fixture: DrillFixture, atOnce: Bool) async throws {
        let checkpoint = fixture.checkpoint
        var isWanted = checkpoint.virtualization == nil
        while await spare.isThere || isWanted || !isStudied {
            if isWanted, atOnce || isStudied {
                await spare.prepare(checkpoint, of: fixture.environment.profile, by: fixture.builder)
                isWanted = false
            }
            if !isReady, await spare.isReady {
                isReady = true
                fixture.environment.say("the spare is ready")
            }
            if let request = SpareKeeper.Request.take(from: folder) {
                isWanted = false
                if request.question != checkpoint.entry.path { await spare.discard() }
                if let taken = await spare.take() { return try await lend(taken, on: request) }
                request.answer(nil)
            }
            try await Task.sleep(for: .milliseconds(50))
        }
    }

    /// Waits until the borrower has closed the sandbox or has died, and then removes it.
    private func lend(_ taken: SpareSandbox.Taken, on request: SpareKeeper.Request) async throws {
        hasLent = true
        try await taken.sandbox.closing { sandbox in
            request.answer(
                .init(sandbox: try await sandbox.lend(), reading: taken.reading, began: taken.began))
            while sandbox.namespace.isOpen, request.asker.isAlive {
                try await Task.sleep(for: .milliseconds(100))
            }
        }
    }
}
