import DrillComponents
import DrillKit
import DrillRunner
import Evidence
import Foundation
import JobWatching
import Judges
import Machines

/// The change of the repository here and the uncommitted edits of the lab's other repositories, ready to be applied.
struct Rehearsal {
    enum Outcome {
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
    }

    let environment: DrillEnvironment
    private(set) var change: ProfileChange
    /// The drill whose case comes before the change.
    var firstDrill: String?
    /// What is run, in this order; nil stands for the plain change.
    var variants: [Verdict.ChangeVariant?] = [nil]
    /// Whether the lab with the change is built in the background, as the base of the next change.
    var buildsNextBase = false
    private let bases: LabRevisions

    /// Checks the bases out; ``remove()`` must follow.
    init(in environment: DrillEnvironment, since base: String, mayDiffer: [String]) throws {
        let profile = try environment.profileForChanges()
        let here = try? WorkingTree.top(around: FileManager.default.currentDirectoryPath)
        let bases = try LabRevisions(of: profile, in: environment.checkout, since: base, here: here)
        do {
            change = try ProfileChange(of: profile, in: environment, since: bases)
        } catch {
            bases.remove()
            throw error
        }
        change.mayDiffer = mayDiffer
        var declaring = environment
        declaring.mayDiffer = mayDiffer
        self.environment = declaring
        self.bases = bases
    }

    /// The change, if it needs no machines.
    private var planned: PlannedChange? {
        guard firstDrill == nil, !bases.hasOtherCollections else { return nil }
        return environment.manifestProfile.flatMap { PlannedChange(change, to: $0) }
    }

    /// The lab as the base has it.
    func base() throws -> DrillEnvironment {
        try DrillEnvironment(
            checkout: bases.project?.checkout ?? environment.checkout, profile: change.before,
            provider: planned == nil ? environment.provider : NoMachines(),
            say: environment.say)
    }

    /// Applies the change, and prints the verdict.
    ///
    /// - Parameter beside: Work that is done meanwhile, and is given up if the change fails.
    func run(beside: @escaping @Sendable () async -> Void = {}) async throws -> Outcome {
        let shown = change.files.prefix(5) + (change.files.count > 5 ? ["…"] : [])
        tell("changed since \(bases.commit.prefix(12)): \(shown.joined(separator: ", "))")
        let lab = try base()
        let first = try firstDrill.map { try Self.firstCase(of: $0, in: lab) }
        let runner = Runner(Selection.Chosen(), in: environment)
        let nextBase = buildsNextBase && planned == nil ? NextBase(of: environment) : nil
        do {
            let (outcome, hasPassed) = try await Interrupt.guarding("the run") { [self] in
                try await change.checkFiles()
                async let other: Void = beside()
                let outcome = try await foreseeing().runVariants(
                    on: lab, after: first, in: runner.run, building: nextBase)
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

    /// Says what the lab will not be able to show, before it is started, and adds that to the change.
    private func foreseeing() async throws -> Rehearsal {
        guard planned == nil else { return self }
        var rehearsal = self
        let progress = BringUp(timings: environment.timings, say: environment.say)
        for line in try await rehearsal.change.foresee(on: environment.provider, progress: progress) {
            tell(line)
        }
        return rehearsal
    }

    private func runVariants(
        on lab: DrillEnvironment, after first: DrillCase?, in evidence: CurrentRun,
        building nextBase: NextBase?
    ) async throws -> Outcome {
        let verdict: (Verdict.ChangeVariant?) async throws -> Verdict
        if let planned {
            let run = try await ReviewRun(of: environment, on: lab, at: change.base)
            verdict = { try await run.verdict(on: $0, in: evidence, by: planned.review) }
        } else {
            var run = try await ChangeRun(
                change, of: environment, on: lab, jobs: LabJobs(of: change.before), after: first)
            run.leavesNothingOut = variants != [nil]
            // The change and its base come first. On a smaller host, the build would lengthen the outage that is judged.
            if await run.hasRoom(forSandboxes: 3) { await nextBase?.start() }
            verdict = { try await run.verdict(on: $0, in: evidence) }
        }
        var outcome = Outcome.passed
        for variant in variants {
            let own = try await Outcome(of: verdict(variant))
            if own != .passed { outcome = own }
            // Each variant begins with the plain change.
            if variant == nil, own != .passed { break }
        }
        return outcome
    }

    /// A drill's case with real backups, or else its first.
    private static func firstCase(of drill: String, in base: DrillEnvironment) throws -> DrillCase {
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

    func remove() { bases.remove() }
}
