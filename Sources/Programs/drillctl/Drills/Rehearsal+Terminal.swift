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
    /// - Parameters:
    ///   - buildingNextBase: Whether the lab with the change is built in the background, as the base of the next change.
    ///   - beside: Work that is done meanwhile, and is given up if the change fails.
    func run(buildingNextBase: Bool = false, beside: @escaping @Sendable () async -> Void = {}) async throws
        -> Outcome
    {
        let runner = Runner(Selection.Chosen(), in: environment)
        let nextBase = buildingNextBase && needsMachines ? NextBase(of: environment) : nil
        do {
            let (outcome, hasPassed) = try await Interrupt.guarding("the run") { [self] in
                try await checkInputs()
                async let other: Void = beside()
                let outcome = try await apply(in: runner.run, tell: tell) { await nextBase?.start() }
                try Task.checkCancellation()
                // This prints the verdict, which must not wait for the other work.
                let hasPassed = try runner.hasPassed()
                if outcome == .passed { await other }
                return (outcome, hasPassed)
            }
            if hasPassed || outcome == .nothingToApply {
                await nextBase?.leave()
            } else {
                await nextBase?.stop()
            }
            return !hasPassed && outcome == .passed ? .notPassed : outcome
        } catch {
            await nextBase?.stop()
            throw error
        }
    }
}
