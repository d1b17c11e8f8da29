package import DrillEngine
import DrillLab
import DrillManifest
import Evidence
import Machines

extension SpareKeeper {
    /// Prepares a lab exactly as the next command would, so that it finds all of that in the cache.
    package func keep(_ lab: SpareLab, of project: DrillEnvironment) async throws {
        switch lab {
        case .ofDrills:
            try await serve(project) { _, _ in }
        case .nextBase:
            let progress = BringUp(timings: project.timings, say: project.say)
            let built = try await project.profile.withImages(from: project.cache, progress: progress)
            try await serve(
                asBase: DrillEnvironment(
                    checkout: project.checkout, profile: built.asBase(of: built), provider: project.provider,
                    say: project.say))
        case .base(let commit):
            let rehearsal = try Rehearsal(in: project, since: commit, mayDiffer: [])
            defer { rehearsal.remove() }
            try await serve(asBase: rehearsal.withImages().base())
        }
    }

    private func serve(asBase base: DrillEnvironment) async throws {
        let label = CaseLabel(.apply, drill: Verdict.applySuite, name: Verdict.applyCase, say: base.say)
        try await serve(base) { fixture, giveWayToSpare in
            var study = BaseStudy(of: fixture, label: label)
            study.isInAdvance = true
            _ = try await study.result(in: .queue)
            await giveWayToSpare()
            try await study.quietRuns.prepareForChanges()
        }
    }
}
