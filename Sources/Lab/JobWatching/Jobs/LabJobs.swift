import Basics
package import DrillLab
import DrillManifest
import FaultsAndProbes
package import Machines
import Provisioning
package import Surveys

/// Runs the scheduled jobs of a manifest's lab to see what they save, with the same method as `DataCoverage`.
package struct LabJobs: Sendable {
    private let profile: Profile

    package init(of profile: Profile) { self.profile = profile }

    /// The program that finds and starts the jobs, which is part of the key of their cached results.
    package var program: String { JobRun.script(starting: nil) + OldFiles.program }

    /// Runs the jobs one after another, and reports which databases and folders each job has saved.
    ///
    /// - Parameters:
    ///   - changed: The paths of the files that a change has written, by the machine's name.
    ///   - except: The ids of the jobs that are left out.
    ///   - known: The ids of the jobs that were tried on old files in the base.
    ///   - afterEach: Is called after each job. It must return true if it has surveyed the lab. A survey reads the
    ///     databases as a backup does, and those reads must not be credited to the next job.
    package func run(
        in sandbox: Sandbox, surveyedAs survey: LabSurvey, changed: [String: Set<String>],
        except: Set<String>, known: Set<String> = [],
        afterEach: (@Sendable (EndedJob) async -> Bool)?, say: @Sendable (String) -> Void
    ) async throws -> SavedData {
        let lab = LabAccess(try profile.testbed(in: sandbox), of: profile)
        let found = try await ScheduledJob.scheduled(in: lab, survey: survey).filter {
            !except.contains($0.id)
        }
        let stores = try await found.isEmpty ? [] : countedStores(in: lab, survey: survey)
        func readsChangedFile(_ job: BackupJobs.Job?) -> Bool {
            changed.contains { machine, files in job?.read[machine]?.isDisjoint(with: files) == false }
        }
        func ends(_ number: Int, _ job: BackupJobs.Job?) async -> Bool {
            let ended = EndedJob(
                id: found[number - 1].id, next: found.dropFirst(number).first?.id,
                readsChangedFile: readsChangedFile(job))
            return await afterEach?(ended) ?? false
        }
        let seen = try await BackupJobs(
            running: found, in: lab, of: sandbox, survey: survey, stores: stores, watching: changed,
            ends: ends
        ) {
            say("running job \($0) of \(found.count): \($1.name)")
        }
        let coverage = seen.coverage
        var jobs = zip(1..., found).map { number, scheduled in
            var job = SavedData.Job(name: scheduled.name, id: scheduled.id)
            job.title = scheduled.title
            job.place = scheduled.command.machine ?? "kubernetes"
            job.longestPause = ScheduledJob.longestPause(of: [scheduled])
            job.unreadSchedule = scheduled.unreadSchedule
            job.visitedParts = coverage.jobs[number].map { coverage.parts(visitedBy: $0).map(\.label) }
            job.failure = seen.failures[number].map { Self.explained($0.description) }
            job.lacksNetwork = seen.failures[number].map { TaskObstacle(shownBy: $0.description) == .network }
            job.neverRuns = seen.failures[number]?.exit == JobNeverRuns.status
            job.leavesCopy = coverage.jobs[number]?.places.isEmpty == false
            job.output = coverage.jobs[number].map(SavedData.Output.init)
            job.readsChangedFile = readsChangedFile(coverage.jobs[number])
            job.runsChangedProgram = changed.contains { machine, files in
                let read = files.intersection(coverage.jobs[number]?.read[machine] ?? [])
                return read.contains { survey.mayBeProgram($0, on: machine) }
            }
            return job
        }
        let lastRuns = jobs.indices.filter { index in
            !jobs[(index + 1)...].contains { $0.id == jobs[index].id }
        }
        for index in lastRuns where !known.contains(jobs[index].id) || jobs[index].readsChangedFile {
            guard let visited = coverage.jobs[index + 1].map(coverage.parts(visitedBy:)), !visited.isEmpty
            else { continue }
            say("running job \(found[index].name) on old files")
            jobs[index].deletesAfterDays = try? await OldFiles.deleted(by: found[index], in: visited, of: lab)
        }
        var saved = SavedData(
            jobs: lastRuns.map { jobs[$0] }, parts: coverage.data.parts.map(coverage.saving),
            copies: seen.newCopies)
        saved.backupEvery = profile.manifest.production.backupEvery?.seconds
        return saved
    }

    /// A job's error, with an explanation if the job failed because the sandbox blocks external servers.
    private static func explained(_ error: String) -> String {
        guard TaskObstacle(shownBy: error) == .network else { return error.asQuote }
        return "\(error.asQuote) (a sandbox cannot download, so this may work in production)"
    }

    /// One store in each database of a server; when the read count of its records rises, the database was dumped.
    private func countedStores(in lab: LabAccess, survey: LabSurvey) async throws -> [FoundData] {
        let hasPods = survey.items(.database).contains { if case .pod = $0.home { true } else { false } }
        let pods = hasPods ? (try? await ClusterObjects.read("pods", in: lab).pods) ?? [] : []
        let stores = StoreSearch(survey: survey, machines: lab.machines, pods: pods).candidates.filter(
            \.isInServer)
        // Write only to an empty store: one that the clients have used must get no record that they have not sent.
        for one in stores where await lab.lastRecord(of: one.store) == nil {
            _ = try? await lab.run(one.store.prepare, of: one.store)
            await lab.write(0, to: [one])
        }
        return stores
    }
}

extension LabSurvey {
    /// Whether a file may be a program; false for a setting, which is in `/etc` and is not executable.
    fileprivate func mayBeProgram(_ path: String, on machine: String) -> Bool {
        guard path.isAt("/etc"), !path.hasSuffix(".sh") else { return true }
        let mode = items.first { $0.place == machine && $0.path == path }?.facts["mode"]
        return mode.flatMap { Int($0, radix: 8) }.map { $0 & 0o111 != 0 } ?? true
    }
}

extension SavedData.Output {
    fileprivate init(of job: BackupJobs.Job) {
        func paths(_ byMachine: [String: Set<String>]) -> [String] {
            byMachine.flatMap { machine, paths in paths.map { "\(machine):\($0)" } }
        }
        self.init(
            copies: paths(job.copies), changedFolders: paths(job.changedFolders),
            emptyDirs: job.scheduled.listed?.emptyDirs,
            sendsCopies: job.places.contains { job.files[$0] == nil })
    }
}

extension ScheduledJob {
    /// A digest that identifies the job without showing its command, which may contain a password.
    fileprivate var id: String { String((yaml + (listed?.command ?? "")).utf8.sha256.prefix(16)) }
}

extension DataCoverage {
    private func mainReader(of part: LabData.Part) -> BackupJobs.Job? {
        let members = members(of: part)
        let readers = jobs.values.filter { !$0.places.isEmpty }.map { job in
            (job: job, count: members.count { job.read[$0.machine]?.contains($0.path) == true })
        }
        return readers.filter { $0.count > 0 }.max { $0.count < $1.count }?.job
    }

    /// The parts whose folders a job has listed, except servers, which list their folders for any query.
    fileprivate func parts(visitedBy job: BackupJobs.Job) -> [LabData.Part] {
        data.parts.filter { part in
            part.server == nil
                && part.watchedFiles.contains { file in
                    let folder = file.path.dropLast(file.path.fileName.count + 1)
                    return job.listed[file.machine]?.contains(String(folder)) == true
                }
        }

    }

    fileprivate func saving(_ part: LabData.Part) -> SavedData.Part {
        let (savers, missing) = savers(of: part)
        let chain = withCarriers(savers).compactMap { jobs[$0] }
        var found = SavedData.Part(label: part.label)
        found.jobs = chain.map(\.scheduled.id)
        let scheduled = savers.compactMap { jobs[$0]?.scheduled }
        found.savers = scheduled.map(\.id)
        found.longestPause = ScheduledJob.longestPause(of: scheduled)
        found.isWatched = isWatched(part)
        found.isElsewhere = chain.contains { !$0.places(awayFrom: part).isEmpty }
        guard part.server == nil else {
            if savers.isEmpty { found.unsaved = [part.label] } else { found.saved = [part.label] }
            found.leftOutTables = Set(missing)
            found.likelyJob = savers.isEmpty ? mainReader(of: part)?.scheduled.id : nil
            return found
        }
        let watched = Set(members(of: part).map(\.path))
        let isVolumeSaved = !volumeSavers(of: part).isEmpty
        for file in part.files {
            let own = file.members.filter(watched.contains)
            let read = own.count { path in
                savers.contains { jobs[$0]?.read[file.machine]?.contains(path) == true }
            }
            if isVolumeSaved || 2 * read > own.count {
                found.saved.insert(file.item.id)
            } else if !own.isEmpty || part.isOn(claims: longhornClaims) {
                found.unsaved.insert(file.item.id)
            }
        }
        return found
    }
}

/// A scheduled job that has just run.
package struct EndedJob: Sendable {
    package let id: String
    /// The id of the job that runs next; nil after the last one.
    package let next: String?
    package let readsChangedFile: Bool

    package init(id: String, next: String?, readsChangedFile: Bool) {
        self.id = id
        self.next = next
        self.readsChangedFile = readsChangedFile
    }
}
