import Basics
import DrillLab
import FaultsAndProbes
import Foundation
package import Machines
import Provisioning
import Runbooks
package import Surveys

/// The scheduled jobs of a scratch lab, with what each was seen to read and to write.
package struct BackupJobs {
    package struct Job {
        package let scheduled: ScheduledJob
        /// The files that the job has written, and the data files that it has read, by machine.
        package var files: [String: Set<String>] = [:], read: [String: Set<String>] = [:]
        /// The folders in which it has added or deleted something, by machine.
        var changedFolders: [String: Set<String>] = [:]
        /// Those of its files that may be backups, by machine.
        var copies: [String: Set<String>] = [:]
        /// Single-file databases that were first read after the job restarted a service, so the service may have read them.
        var perhapsRead: [String: Set<String>] = [:]
        /// The labels of the databases that it has read through their servers.
        var dumped: Set<String> = []
        /// For each of those, the tables that it has not read.
        var skippedTables: [String: Set<String>] = [:]
        /// The claims with replicas on which it has left a copy.
        var replicatedClaims: Set<String> = []
        /// The machines on which it has left copies only on such claims.
        var machinesOfClaims: Set<String> = []
        /// The claims whose volumes Longhorn backed up while the job ran.
        var savedClaims: Set<String> = []
        /// The folders of data that it has listed, by their machines.
        var listed: [String: Set<String>] = [:]
        var writesObjects = false
        /// Where it has left a copy: machines, a bucket, or the operator's side.
        package var places: [String] = []
        /// The earlier jobs whose files this job has read, as when it uploads another job's dump.
        package var sources: Set<Int> = []

        /// Notes its backups on a machine, which may be in the folders of claims with replicas.
        mutating func leave(
            _ backups: Set<String>, on machine: String,
            besideClaims replicated: [(claim: String, folder: String)]
        ) {
            guard !backups.isEmpty else { return }
            let claims = backups.map { path in replicated.first { path.isAt($0.folder) }?.claim }
            places.append(machine)
            replicatedClaims.formUnion(claims.compactMap(\.self))
            if !claims.contains(nil) { machinesOfClaims.insert(machine) }
        }

        /// Where it has left a copy that outlives the volume and the machine of some data.
        func places(awayFrom part: LabData.Part) -> [String] {
            places.filter { place in !part.files.contains { $0.machine == place } }
                + replicatedClaims.subtracting(part.files.compactMap(\.claim)).sorted().map { "claim \($0)" }
        }

        /// Those of them that also outlive Longhorn if the data is there, since one outage can take all its volumes.
        func places(outsideStorageOf part: LabData.Part, in coverage: DataCoverage) -> [String] {
            guard part.files.contains(where: { $0.claim.map(coverage.replicatedClaims.contains) == true })
            else {
                return places(awayFrom: part)
            }
            return places.filter { !machinesOfClaims.contains($0) && places(awayFrom: part).contains($0) }
        }

        /// Whether it has made a base backup of PostgreSQL, which reads only a few files if it is incremental.
        var isBaseBackup: Bool { files.values.joined().contains { $0.fileName.hasPrefix("backup_label") } }
    }

    /// The jobs that succeeded, by number; each store took a record with the job's number just before the job ran.
    private var jobs: [Int: Job] = [:]
    /// The errors of the jobs that failed, by number.
    private(set) var failures: [Int: NotYet] = [:]
    /// The files that the jobs have written and that may be backups, by machine.
    private(set) var newCopies: [String: Set<String>] = [:]
    package var coverage: DataCoverage
    private let lab: LabAccess, sandbox: Sandbox, survey: LabSurvey

    /// Runs some jobs once, and calls `begins` before each and `ends` after it.
    ///
    /// `ends` returns whether it has read the databases, which must not count as the next job's dump.
    ///
    /// - Parameter more: Further files to watch for reads besides the data, by machine.
    package init(
        running found: [ScheduledJob], in lab: LabAccess, of sandbox: Sandbox, survey: LabSurvey,
        stores: [FoundData],
        watching more: [String: Set<String>] = [:], ends: ((_ number: Int, Job?) async -> Bool)?,
        begins: (_ number: Int, ScheduledJob) async -> Void
    ) async throws {
        self.lab = lab
        self.sandbox = sandbox
        self.survey = survey
        let data = LabData(in: survey)
        coverage = DataCoverage(data: data, jobs: [:])
        let watched = Dictionary(grouping: data.parts.flatMap(\.watchedFiles), by: \.machine)
            .mapValues { Set($0.map(\.path)) }.merging(more) { $0.union($1) }
        let idle = try await FileReads(of: found.isEmpty ? [:] : watched, in: lab)
        // What services read by themselves in this time is not taken for the work of a job.
        let idleUntil = ContinuousClock.now + .seconds(found.isEmpty ? 0 : 2)
        var counts = await readCounts(of: stores)
        try await Task.sleep(until: idleUntil)
        let whileIdle = try await idle.end()
        let remarks = survey.unread.map { "This could not be read: \($0)." }
        for (number, one) in zip(1..., found) {
            await begins(number, one)
            do { jobs[number] = try await run(one, watching: watched) } catch let error as NotYet {
                failures[number] = error
            }
            var now = await readCounts(of: stores)
            jobs[number]?.dumped = Set(now.filter { $1.ofRecords > counts[$0]?.ofRecords ?? .max }.keys)
            for (label, reads) in now {
                jobs[number]?.skippedTables[label] = counts[label].map(reads.unscannedTables)
            }
            // A job may dump each table by name, and so skip the table with the store's records.
            let scanned = now.filter { counts[$0].map($1.hasScannedAllTables) == true }
            for (label, reads) in scanned where jobs[number]?.dumped.contains(label) == false {
                guard let copies = jobs[number].map(possibleCopies) else { continue }
                if await reads.isEachTable(in: copies, of: lab) { jobs[number]?.dumped.insert(label) }
                now[label] = await DatabaseReads(of: reads.store, in: lab)
            }
            for (machine, folders) in whileIdle.listed { jobs[number]?.listed[machine]?.subtract(folders) }
            counts = now
            if await ends?(number, jobs[number]) == true, number < found.count {
                counts = await readCounts(of: stores)
            }
        }
        let copies = jobs.mapValues(possibleCopies)
        newCopies = copies.values.reduce(into: [:]) { $0.merge($1) { $0.union($1) } }
        let withBackups = LabData(
            in: survey, newBackups: newCopies)
        let replicated = survey.foldersOfReplicatedClaims
        for (number, own) in copies {
            jobs[number]?.copies = own
            for (machine, paths) in own.sorted(by: { $0.key < $1.key }) {
                let backups = paths.filter { !withBackups.isLiveData($0, on: machine) }
                jobs[number]?.leave(backups, on: machine, besideClaims: replicated)
            }
        }
        coverage = DataCoverage(
            data: withBackups, jobs: jobs, alwaysRead: whileIdle.read, counted: Set(counts.keys),
            longhornClaims: Set(survey.longhornVolumes.keys), replicatedClaims: Set(replicated.map(\.claim)),
            remarks: remarks)
        // Count only a job's last run: an hourly job may fail in its first run because there is nothing to upload yet.
        coverage.idleJobs = failures.sorted { $0.key < $1.key }.compactMap { number, error in
            let job = found[number - 1]
            guard !found[number...].contains(where: { $0.yaml == job.yaml }) else { return nil }
            return
                "\(job.title) \(error.exit == JobNeverRuns.status ? "never runs" : "fails in the lab"): \(error.describedWithQuotes)"
        }
    }

    /// Makes the plain files of the data look edited, since an incremental job reads no file that it has copied before.
    package static func markAsEdited(in survey: LabSurvey, of lab: LabAccess) async throws {
        let files = LabData(in: survey).parts.filter { $0.server == nil }.flatMap(\.watchedFiles)
        let paths = Dictionary(grouping: files, by: \.machine).mapValues {
            $0.map(\.path).joined(separator: "\0")
        }
        _ = try await lab.lines(on: Array(paths.keys), input: paths) { _ in "xargs -0 touch -chm -- || true" }
    }

    private func run(_ scheduled: ScheduledJob, watching data: [String: Set<String>]) async throws -> Job {
        try scheduled.checkSchedule()
        let lab = lab
        async let stampOnMachines = lab.lines(on: lab.machines) { _ in WrittenFiles.begin }
        async let stampAtHome = lab.output(of: LabCommand("touch ~/.drill-stamp"))
        let watch = try await FileReads(of: files.merging(data) { $0.union($1) }, in: lab)
        _ = try await (stampOnMachines, stampAtHome)
        var job = Job(scheduled: scheduled)
        let backupsBefore = try await VolumeBackups(in: lab, surveyedAs: survey)
        let began = Date()
        if let section = scheduled.section {
            try await lab.testbed?.follow(section, timeout: .seconds(300))
        } else {
            try await lab.output(of: scheduled.command)
        }
        async let isAtHome = lab.succeeds(
            LabCommand("find ~ -name '.*' -prune -o -type f -cnewer ~/.drill-stamp -print | grep ."))
        let events = try await watch.end()
        job.read = events.read
        job.listed = events.listed
        job.sources = Set(sources(of: events).keys)
        for file in coverage.data.files
        where file.item.kind == .database
            && events.readAfterRestart[file.machine]?.contains(file.path) == true
        {
            job.read[file.machine]?.remove(file.path)
            job.perhapsRead[file.machine, default: []].insert(file.path)
        }
        let written = try await WrittenFiles(in: lab, surveyedAs: survey)
        job.files = written.files
        job.changedFolders = written.folders
        job.writesObjects = sandbox.hasObjects(writtenSince: began)
        job.savedClaims = try await VolumeBackups(in: lab, surveyedAs: survey).claims(
            savedSince: backupsBefore)
        job.places =
            job.writesObjects ? ["a bucket"] : job.savedClaims.isEmpty ? [] : ["Longhorn's backup target"]
        if try await isAtHome { job.places.append("the operator's side") }
        return job
    }

    /// The files that a job has written and that may be backups: not settings, caches or files in hidden folders.
    private func possibleCopies(of job: Job) -> [String: Set<String>] {
        let volumes = survey.items(.volume).map(\.path)
        return job.files.reduce(into: [:]) { copies, own in
            let caches = survey.caches(on: own.key) + ["/etc", "/var/lib/kubelet", "/var/lib/cni"]
            // A `git push` writes into a repository that a service hosts, which is not a backup.
            let served = coverage.data.files.filter {
                $0.machine == own.key && $0.item.kind == .repository && !$0.services.isEmpty
            }.map(\.path)
            copies[own.key] = own.value.filter { path in
                !path.has("/.") && !served.contains(where: path.isAt)
                    && (volumes.contains(where: path.isAt) || !caches.contains(where: path.isAt))
            }
        }
    }

    /// How often each database has been read, by its label.
    private func readCounts(of stores: [FoundData]) async -> [String: DatabaseReads] {
        var counts: [String: DatabaseReads] = [:]
        for one in stores where one.isInServer {
            guard let part = coverage.data.parts.first(where: one.is) else { continue }
            counts[part.label] = await DatabaseReads(of: one.store, in: lab)
        }
        return counts
    }

    /// The files that any of the jobs has written, by machine.
    package var files: [String: Set<String>] {
        jobs.values.reduce(into: [:]) { $0.merge($1.files) { $0.union($1) } }
    }

    /// The numbers of the jobs that a section needs, each with the sentence that says why.
    ///
    /// - Parameters:
    ///   - reads: By job number, a file that the job wrote and the section read.
    ///   - stores: By job number, the label of a store that the section restored to the time of that job.
    ///   - hasPutBackFiles: Whether the section restored files, and so must have read some backup.
    package func needed(reads: [Int: String], stores: [Int: String], hasPutBackFiles: Bool) -> [Int: String] {
        // If a scheduled job writes the same file as a manual backup, the manual backup is not needed.
        let scheduled = Set(reads.filter { jobs[$0.key]?.scheduled.listed != nil }.values)
        let reads = reads.filter { jobs[$0]?.scheduled.listed != nil || !scheduled.contains($1) }
        var reasons = reads.mapValues { "The section reads \($0), which this job writes." }
        reasons.merge(stores.mapValues { "The section takes \($0) back to the time of this job." }) {
            first, _ in first
        }
        // Reads from a bucket cannot be watched, so assume one if no local read explains the restore.
        let unread = Set(stores.keys).subtracting(reads.keys)
        let isUnexplained = reasons.isEmpty && hasPutBackFiles
        for (number, job) in jobs
        where job.writesObjects && (isUnexplained || !job.sources.isDisjoint(with: unread)) {
            reasons[number] =
                reasons[number]
                ?? "The section reads no local backup, so it needs the job that writes to a bucket."
        }
        for number in jobs.keys.sorted(by: >) where reasons[number] != nil {
            for source in jobs[number]?.sources ?? [] where reasons[source] == nil {
                reasons[source] = "A later job reads what an earlier one writes."
            }
        }
        return reasons.filter { jobs[$0.key] != nil }
    }

    /// By job number, one of the job's files that `events` shows as read and not written; jobs without one are left out.
    package func sources(of events: FileReads.Events) -> [Int: String] {
        jobs.compactMapValues { job in
            var used = job
            for (machine, own) in job.files {
                used.files[machine] = own.intersection(events.read[machine] ?? []).subtracting(
                    events.written[machine] ?? [])
            }
            return possibleCopies(of: used).values.joined().max() ?? used.files.values.joined().max()
        }
    }
}
