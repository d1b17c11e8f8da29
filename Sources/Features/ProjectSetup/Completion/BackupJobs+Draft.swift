import Basics
import DrillEngine
import DrillLab
import DrillManifest
import FaultsAndProbes
import JobWatching
import Provisioning

extension DataCoverage {
    /// The YAML lines of a case's `backup` key; `needed` maps a job's number to the reason why the case needs that job.
    func backupKey(_ needed: [Int: String]) -> [String] {
        let inOrder = needed.sorted(by: <)
        let steps = inOrder.compactMap { jobs[$0.key]?.scheduled.yaml }.reduce(into: [String]()) {
            if $0.last != $1 { $0.append($1) }
        }
        return DraftedDrill.key(
            "backup", steps,
            because: inOrder.map(\.value).distinct.joined(separator: " "))
    }
}

extension BackupJobs {
    /// Runs each scheduled job once, and also the backup commands of the drills.
    init(
        in scratch: ScratchSandbox, of profile: Profile, stores: [FoundData],
        byHand: [ScheduledJob] = []
    ) async throws {
        let sandbox = scratch.system.sandbox
        let lab = LabAccess(try profile.testbed(in: sandbox), of: profile)
        let survey = try await scratch.survey()
        for one in stores { _ = try? await lab.run(one.store.prepare, of: one.store) }
        try await Self.markAsEdited(in: survey, of: lab)
        let found = try await ScheduledJob.all(in: lab, of: profile, survey: survey, byHand: byHand)
            .map { $0.withoutArgument { profile.manifest.files.tree?.hasUncommitted(text: $0) == true } }
        try await self.init(running: found, in: lab, of: sandbox, survey: survey, stores: stores, ends: nil) {
            number, job in
            Reporter.shared.tell("running job \(number) of \(found.count): \(job.name)")
            await lab.write(number, to: stores)
        }
        coverage.installed = try InstalledFiles(in: sandbox).atBuild()
        coverage.idleJobs = coverage.idleJobs.map(scratch.redactKeepingQuotes)
        coverage.remarks = coverage.remarks.map(scratch.redactKeepingQuotes)
    }
}
