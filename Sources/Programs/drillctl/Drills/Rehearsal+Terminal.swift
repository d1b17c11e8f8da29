import Apply
import DrillEngine
import DrillRunner

extension Rehearsal {
    /// Builds the images, and cleans up after Ctrl-C.
    func buildingImages() async throws -> Rehearsal {
        try await Interrupt.guarding("the build") { try await withImages() }
    }

    /// Applies the change, prints the verdict, and cleans up after Ctrl-C.
    ///
    /// - Parameter beside: Work that is done meanwhile, and is given up if the change fails.
    func run(beside: @escaping @Sendable () async -> Void = {}) async throws -> Outcome {
        let runner = Runner(Selection.Chosen(), in: environment)
        return try await Interrupt.guarding("the run") { [self] in
            try await checkInputs()
            async let other: Void = beside()
            let outcome = try await apply(in: runner.run, tell: tell)
            try Task.checkCancellation()
            // This prints the verdict, which must not wait for the other work.
            let hasPassed = try runner.hasPassed()
            if outcome == .passed { await other }
            return !hasPassed && outcome == .passed ? .notPassed : outcome
        }
    }
}
