import DrillComponents
import DrillEngine
import DrillManifest
import Machines
import Runbooks
import Surveys

/// A scratch lab whose jobs have run, and in which one can see what a section does.
///
/// Each store takes a numbered record before each job and each section. So the last record that it has after a section
/// shows whether it was restored, and from the backup of which job, wherever that is kept.
struct TrialLab {
    struct Observation {
        let restoration: Restoration
        let rolledBack: [FoundData]
        /// The jobs that the section needs, each with the sentence that says why.
        let backups: [(yaml: String, why: String)]
        /// Whether the section has worked only once the databases were dropped.
        let neededDrop: Bool
    }

    let backups: BackupJobs
    /// Whether it is no longer fit for another section.
    private(set) var isSpoiled = false
    private let scratch: ScratchLab, lab: RunningLab, stores: [FoundData], timeout: Duration
    private var survey: LabSurvey
    /// The number of the last record, which is above those of all jobs.
    private var record = 1000

    init(_ scratch: ScratchLab, of profile: ManifestProfile, stores: [FoundData]) async throws {
        let testbed = try profile.testbed(in: scratch.system.sandbox)
        let lab = RunningLab(testbed, of: profile)
        (self.scratch, self.lab, self.stores, timeout) = (
            scratch, lab, stores, profile.manifest.settle * testbed.slowdown
        )
        _ = try await scratch.system.becomesHealthy(within: timeout)
        for one in stores { try await lab.run(one.store.prepare, of: one.store) }
        backups = try await BackupJobs(in: lab, of: testbed.sandbox, survey: scratch.survey()) {
            await lab.write($0, to: stores)
        }
        _ = try await scratch.system.becomesHealthy(within: timeout)
        survey = try await scratch.survey()
    }

    /// Follows a section.
    ///
    /// - Throws: `NotYet` if it fails, or leaves the lab unhealthy.
    mutating func observe(_ section: Section) async throws -> Observation {
        record += 1
        let written = await lab.write(record, to: stores)
        try await backups.watchReads()
        isSpoiled = true
        let failure = try await scratch.follow(section, stepDeadline: timeout)
        let neededDrop = if let failure { try await retryWithoutData(section, after: failure) } else { false }
        let reads = try await backups.reads()
        if failure == nil, try await !becomesHealthy() { throw NotYet("it leaves a healthy lab unhealthy") }
        var (rolledBack, origins) = ([FoundData](), [Int: String]())
        for one in written {
            let last = await lab.lastRecord(of: one.store)
            guard last != record, last != nil || failure == nil else { continue }
            rolledBack.append(one)
            if let last { origins[last] = one.label }
        }
        let before = survey
        survey = try await scratch.survey(after: before)
        let restoration = Restoration(from: before, to: survey, backups: backups.files) { server in
            written.contains { $0.isServed(by: server) } && !rolledBack.contains { $0.isServed(by: server) }
        }
        let needed = backups.needed(
            reads: reads, stores: origins, hasPutBackFiles: rolledBack.isEmpty && !restoration.mayBeARestart)
        isSpoiled = failure != nil || needed.isEmpty && !rolledBack.isEmpty
        return Observation(
            restoration: restoration, rolledBack: rolledBack, backups: needed, neededDrop: neededDrop)
    }

    /// Most dumps load only where their tables are gone, and some only where their database is; returns whether it is so.
    private func retryWithoutData(_ section: Section, after failure: String) async throws -> Bool {
        let databases = stores.filter(\.isInServer).map(\.store)
        for drops in databases.isEmpty ? [] : [false, true] {
            for store in databases { _ = try? await lab.run(drops ? store.drop : store.deletion, of: store) }
            if try await scratch.follow(section, stepDeadline: timeout) == nil { return drops }
        }
        throw NotYet("it fails on a healthy lab: \(failure)")
    }

    /// Stops some services, follows a section, and returns the first of them that runs again.
    mutating func firstStarted(of services: [FoundService], by section: Section) async throws -> FoundService?
    {
        guard !services.isEmpty else { return nil }
        for service in services { _ = try await lab.succeeds(service.stop) }
        // It may fail at a check that needs one of the others.
        _ = try await scratch.follow(section, stepDeadline: timeout)
        var started: [FoundService] = []
        for service in services where try await lab.succeeds(service.runs) { started.append(service) }
        for service in services { _ = try await lab.succeeds(service.start) }
        if try await becomesHealthy() {
            survey = try await scratch.survey(after: survey)
        } else {
            isSpoiled = true
        }
        return started.first
    }

    /// Whether a section brings back the data of some servers, once some commands have deleted it.
    mutating func isRestored(_ servers: [LabSurvey.Item], by section: Section, after deletions: [LabCommand])
        async throws -> Bool
    {
        // The records of a store have shown that already.
        guard !deletions.isEmpty,
            servers.contains(where: { server in !stores.contains { $0.isServed(by: server) } })
        else { return false }
        isSpoiled = true
        for command in deletions { _ = try await lab.succeeds(command) }
        guard try await scratch.follow(section, stepDeadline: timeout) == nil else { return false }
        return try await survey.hasData(of: servers, in: scratch.survey(after: survey))
    }

    private func becomesHealthy() async throws -> Bool {
        let seen = try? await scratch.system.becomesHealthy(within: timeout)
        try Task.checkCancellation()
        return seen != nil
    }
}
