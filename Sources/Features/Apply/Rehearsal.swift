import Basics
package import DrillEngine
import DrillLab
import DrillManifest
package import Evidence
import Foundation
import Judges
import Machines
import Provisioning

/// The change of the repository here and the uncommitted edits of the lab's other repositories, ready to be applied.
package struct Rehearsal: Sendable {
    package enum Outcome: Sendable {
        case passed, notPassed
        /// No changed file could take effect, and nothing else is wrong.
        case nothingToApply
        /// A part of the change has not taken effect as in production, and nothing else is wrong.
        case notApplied

        init(of verdict: Verdict) {
            self =
                switch verdict.cause {
                case nil: .passed
                case .notApplied: verdict.change?.appliesNothing == true ? .nothingToApply : .notApplied
                default: .notPassed
                }
        }

        /// Runs some variants in their order, and returns the worst outcome.
        static func of(
            _ variants: [Verdict.ChangeVariant?], by run: (Verdict.ChangeVariant?) async throws -> Outcome
        ) async rethrows -> Outcome {
            var outcome = Outcome.passed
            for variant in variants {
                let own = try await run(variant)
                if own != .passed, outcome != .notPassed { outcome = own }
                // Each variant begins with the plain change. What the lab cannot show does not keep them from passing.
                if variant == nil, own != .passed, own != .notApplied { break }
            }
            return outcome
        }
    }

    @Indirect package private(set) var environment: DrillEnvironment
    @Indirect package private(set) var change: ProfileChange
    /// The drill whose case comes before the change.
    package var firstDrill: String?
    /// What is run, in this order; nil stands for the plain change.
    package var variants: [Verdict.ChangeVariant?] = [nil]
    /// Whether a change of one app gets all checks too, as it does if there are variants.
    package var needsAllChecks = false
    private let bases: LabRevisions
    /// The paths of the archives whose images are part of the change.
    package let archives: [String]

    /// Checks the bases out; ``remove()`` must follow.
    package init(
        in environment: DrillEnvironment, since base: String?, mayDiffer: [String], archives: [String] = []
    ) throws {
        let profile = try environment.profileForChanges()
        let here = try? WorkingTree.top(around: FileManager.default.currentDirectoryPath)
        let bases = try LabRevisions(
            of: profile, in: environment.checkout, since: base, here: here, mayBeSame: !archives.isEmpty)
        var change: ProfileChange
        do {
            change = try ProfileChange(of: profile, in: environment, since: bases)
        } catch {
            bases.remove()
            throw error
        }
        change.mayDiffer = mayDiffer
        self.change = change
        var declaring = environment
        declaring.mayDiffer = mayDiffer
        self.environment = declaring
        self.bases = bases
        self.archives = archives
    }

    /// A line that names the base and the changed files.
    package var heading: String {
        let id = bases.commit.prefix(12)
        let base = bases.commit.hasPrefix(bases.name) ? "\(id)" : "\(bases.name) (\(id))"
        let shown = archives + change.files.prefix(5) + (change.files.count > 5 ? ["…"] : [])
        return "changed since \(base): \(shown.joined(separator: ", "))"
    }

    /// The same with the images of both revisions, which decide whether a lab is needed.
    package func withImages() async throws -> Rehearsal {
        var given: [OwnImage] = []
        for archive in archives { given += try await OwnImage.all(in: archive) }
        if let twice = given.first(where: { image in given.count { $0.name == image.name } > 1 }) {
            throw DrillError("two archives have the image \(twice.name)", next: "give only one of them")
        }
        var built = self
        try await built.change.buildImages(given: given, progress: progress)
        return built
    }

    private var progress: BringUp { BringUp(timings: environment.timings, say: environment.say) }

    /// What judges the change, if that needs no machines.
    private var review: (@Sendable (CheckRun) async throws -> Void)? {
        if let builds = JudgeBuilds(change), change.buildFailure != nil || !bases.hasOtherCollections {
            return { try await $0.runner.run([builds]) }
        }
        guard firstDrill == nil, !bases.hasOtherCollections,
            let planned = PlannedChange(change, to: environment.profile)
        else { return nil }
        return { try await planned.review(in: $0) }
    }

    package var needsMachines: Bool { review == nil }

    /// The lab as the base has it.
    package func base() throws -> DrillEnvironment {
        var base = try DrillEnvironment(
            checkout: bases.project?.checkout ?? environment.checkout, profile: change.before,
            provider: needsMachines ? environment.provider : NoMachines(),
            say: environment.say)
        base.checkHost = environment.checkHost
        return base
    }

    /// Throws for a mistake that shows before a lab is started.
    package func checkInputs() async throws {
        _ = try firstCase(in: base())
        try await change.checkFiles()
    }

    /// Writes a verdict for each variant; `ChangeRun.play` has the order of the checks.
    ///
    /// - Parameter tell: Gets what the lab will not be able to show, before it is started.
    package func apply(in evidence: CurrentRun, tell: (String) -> Void) async throws -> Outcome {
        let lab = try base()
        let verdict: (Verdict.ChangeVariant?) async throws -> Verdict
        if let review {
            let run = try await ReviewRun(of: environment, on: lab, at: change.base)
            verdict = { try await run.verdict(on: $0, in: evidence, by: review) }
        } else {
            var change = change
            try await change.foresee(on: environment.provider, progress: progress).forEach(tell)
            var run = try await ChangeRun(change, of: environment, on: lab, after: firstCase(in: lab))
            run.needsAllChecks = needsAllChecks || variants != [nil]
            verdict = { try await run.verdict(on: $0, in: evidence) }
        }
        return try await Outcome.of(variants) { try await Outcome(of: verdict($0)) }
    }

    /// The case of ``firstDrill`` that has real backups, or else its first case.
    private func firstCase(in base: DrillEnvironment) throws -> DrillCase? {
        guard let drill = firstDrill else { return nil }
        let names = base.profile.drills.map(\.name)
        let cases = base.profile.drills.first { $0.name == drill }?.cases ?? []
        guard let one = cases.first(where: \.readsRealBackups) ?? cases.first else {
            throw DrillError(
                "the base has no drill \(drill); it has \(names.inWords)",
                next: "if the drill is new, commit it first")
        }
        if let skipped = base.skipping(one) { throw DrillError("\(drill) / \(one.name): \(skipped.words)") }
        return one
    }

    /// The labs that the next change may need: the user tries again on this base, or merges what has not failed.
    package func spares(after outcome: Outcome) -> [SpareLab] {
        needsMachines ? [.base(commit: bases.commit)] + (outcome == .notPassed ? [] : [.nextBase]) : []
    }

    package func remove() { bases.remove() }
}
