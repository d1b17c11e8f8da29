import DrillComponents
import DrillKit
import DrillRunner
import Evidence
import Foundation
import Machines
import ProjectSetup

/// The change of the repository here, ready to be applied: the project's, or that of a clone which the profile seeds.
struct Rehearsal {
    enum Outcome {
        case passed, notPassed
        /// No changed file could take effect, and nothing else is wrong.
        case notApplied
    }

    let environment: DrillEnvironment
    private(set) var change: ProfileChange
    private let revision: BaseRevision
    /// The project whose lab the change is applied to.
    private let projectBefore: Checkout

    /// Checks the base out; ``remove()`` must follow.
    init(in environment: DrillEnvironment, since base: String, mayDiffer: [String]) throws {
        let profile = try environment.profileForChanges()
        let here = try? WorkingTree.top(around: FileManager.default.currentDirectoryPath)
        let clone = profile.profileFiles.clones.first { $0.tree.folder == here }
        if clone == nil, let here, FileManager.default.fileExists(atPath: "\(here)/\(ProjectLink.file)") {
            throw DrillError(
                "profile \(profile.name) does not seed \(here)",
                next: "name it in a `git` step of `provision`, with `schema: 2`")
        }
        let revision = try BaseRevision(
            base, of: clone.map { Checkout(path: $0.tree.folder) } ?? environment.checkout)
        do {
            change =
                try clone.map {
                    try ProfileChange(of: $0, in: profile, environment: environment, since: revision)
                }
                ?? ProfileChange(of: profile, in: environment, since: revision)
        } catch {
            revision.remove()
            throw error
        }
        change.mayDiffer = mayDiffer
        self.environment = environment
        self.revision = revision
        projectBefore = clone == nil ? revision.checkout : environment.checkout
    }

    /// The lab as the base has it.
    func base() throws -> DrillEnvironment {
        try DrillEnvironment(
            checkout: projectBefore, profile: change.before, provider: environment.provider,
            say: environment.say)
    }

    /// Applies the change, and prints the verdict.
    ///
    /// - Parameter beside: Work that is done meanwhile, and is given up if the change fails.
    func run(beside: @escaping @Sendable () async -> Void = {}) async throws -> Outcome {
        let shown = change.files.prefix(5) + (change.files.count > 5 ? ["…"] : [])
        tell("changed since \(revision.commit.prefix(12)): \(shown.joined(separator: ", "))")
        let lab = try base()
        let runner = Runner(Selection.Chosen(), in: environment)
        let verdict = try await Interrupt.guarding("the run") { [environment, change] in
            try await change.checkFiles()
            async let other: Void = beside()
            let verdict = try await environment.apply(
                change, to: lab, jobs: LabJobs(of: change.before), in: runner.run
            ).verdict
            if verdict.result == .passed { await other }
            return verdict
        }
        return try runner.hasPassed() ? .passed : verdict.cause == .notApplied ? .notApplied : .notPassed
    }

    func remove() { revision.remove() }
}
