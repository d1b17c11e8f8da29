package import DrillKit
package import Machines
package import Testing

/// What a suite of drills works with: the profile's workshop and its checkpoint.
package struct LabBench: Sendable {
    /// The workshop of the suite's profile.
    package let workshop: Workshop
    /// The healthy lab that every case begins with.
    package let checkpoint: Checkpoint

    @TaskLocal static var current: Result<LabBench, any Error>?

    /// The bench of the running test, which its suite's trait has prepared.
    ///
    /// - Throws: The error that kept the lab from being prepared; ``DrillError`` in a suite without the trait
    ///   ``LabTrait``.
    package static func ofThisTest() throws -> LabBench {
        guard let bench = try current?.get() else {
            throw DrillError("this test has no lab", next: "give its suite the trait .lab()")
        }
        return bench
    }
}

/// Gives a suite its lab: the profile's checkpoint, built once if it is not in the cache.
package struct LabTrait: SuiteTrait, TestScoping {
    /// Prepares the bench for the whole suite.
    ///
    /// If this scope throws, its tests leave no trace (seen with Swift 6.2). So the error is handed to each test, which
    /// then fails with it.
    package func provideScope(
        for test: Test, testCase: Test.Case?,
        performing function: @Sendable @concurrent () async throws -> Void
    ) async throws {
        let bench: Result<LabBench, any Error>
        TestFront.begin()
        do {
            let workshop = try Workshop()
            if let reaped = try await Reaper(runs: workshop.runs).reap().message {
                Workshop.announce(reaped)
            }
            bench = .success(
                LabBench(workshop: workshop, checkpoint: try await workshop.builder.checkpoint()))
        } catch {
            bench = .failure(error)
        }
        try await LabBench.$current.withValue(bench) { try await function() }
    }
}

extension Trait where Self == LabTrait {
    /// The lab of the profile that DRILL_PROFILE names, or of `lab`.
    package static func lab() -> Self { LabTrait() }
}
