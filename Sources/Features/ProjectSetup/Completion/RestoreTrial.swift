import Boundary
import DrillEngine
import DrillLab
import DrillManifest
import FaultsAndProbes
import JobWatching
import Machines
import Provisioning
import Runbooks
import Surveys

/// Follows runbook sections in a scratch lab whose backup jobs have run, to see what each section restores.
///
/// A numbered record is written to each store before each job and each section. After a section, a store's last record shows
/// whether the store was restored, and from which job's backup, wherever that backup is kept.
struct RestoreTrial {
    /// What is destroyed before a section is followed.
    enum Loss {
        case files([LabCommand])
        case machine(String)
    }

    let backups: BackupJobs
    /// Nil unless the lab is on a built-in base.
    let badCommits: BadCommitDraft?
    /// Whether the lab is too changed or damaged to try another section.
    private(set) var isSpoiled = false
    private let scratch: ScratchSandbox, lab: LabAccess, stores: [FoundData], services: [FoundService]
    private let timeout: Duration, playsTime: Duration
    private let isOnBase: Bool
    private var survey: LabSurvey
    /// The number of the last record written; it starts above the numbers that the jobs use.
    private var record = 1000

    init(
        _ scratch: ScratchSandbox, of profile: Profile, contents: LabContents, byHand: [ScheduledJob],
        playsTime: Duration
    )
        async throws
    {
        let testbed = try profile.testbed(in: scratch.system.sandbox)
        self.scratch = scratch
        lab = LabAccess(testbed, of: profile)
        self.playsTime = playsTime
        stores = contents.data
        services = contents.services.filter { !$0.isStock }
        timeout = profile.manifest.settle * testbed.slowdown
        isOnBase = profile.gitOps != nil
        badCommits = isOnBase ? try await BadCommitDraft(in: lab) : nil
        backups = try await BackupJobs(in: scratch, of: profile, stores: stores, byHand: byHand)
        // Pause cron, or the work of a job that starts on its schedule would be mistaken for the work of a section.
        _ = try await lab.lines(on: lab.machines) { _ in
            "systemctl kill --kill-whom=main --signal=STOP cron || true"
        }
        _ = try await scratch.system.becomesHealthy(within: timeout)
        survey = try await scratch.survey()
    }

    /// Causes the loss, if there is one, then follows a section and reports what it changed.
    mutating func observe(_ section: Section, after loss: Loss?) async throws -> Observation {
        record += 1
        let written = await lab.write(record, to: stores)
        isSpoiled = true
        try await cause(loss)
        let watch = try await FileReads(of: backups.files, in: lab)
        let began = ContinuousClock.now
        let failure = try await follow(section, restoring: written)
        let duration = began.duration(to: .now)
        let neededDrop =
            failure != nil && loss == nil && !section.runsPlays
            ? try await retryWithoutData(section, restoring: written) : nil
        let reads = try await backups.sources(of: watch.end())
        let harm = failure == nil ? try await unhealthyProbes() : nil
        var rolledBack = [FoundData]()
        var origins = [Int: String]()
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
        let setUp = SetUpChange(from: before, to: survey)
        isSpoiled =
            setUp.altersTheLab || failure ?? harm != nil || needed.isEmpty && !rolledBack.isEmpty
            || before.hasLostData(in: survey)
        var seen = Observation(
            restoration: restoration, rolledBack: rolledBack, backups: needed, readBackups: files(reads),
            worksAfterDrop: neededDrop == true, failure: neededDrop == nil ? failure : nil, harm: harm,
            duration: duration, setUp: setUp)
        if isOnBase, section.createsDatabase, seen.restoresOnlyDatabases, failure ?? harm == nil {
            seen.worksAfterDrop = try await worksAfterDrop(section, of: rolledBack)
        }
        return seen
    }

    /// Finds the machines of the files that some jobs have written, and leaves out an app's own files.
    private func files(_ paths: [Int: String]) -> [(machine: String, path: String)] {
        let coverage = backups.coverage
        return paths.flatMap { number, path in
            (coverage.jobs[number]?.files ?? [:]).filter { machine, written in
                written.contains(path) && !coverage.data.isLiveData(path, on: machine)
            }.map { ($0.key, path) }
        }
    }

    /// Whether a section that creates its databases also restores them when they are gone, and not only empty.
    private mutating func worksAfterDrop(_ section: Section, of databases: [FoundData]) async throws -> Bool {
        isSpoiled = true
        for store in databases.map(\.store) { _ = try? await lab.run(store.drop, of: store) }
        guard try await follow(section) == nil else { return false }
        for one in databases where await lab.lastRecord(of: one.store) == nil { return false }
        return true
    }

    private func cause(_ loss: Loss?) async throws {
        switch loss {
        case .files(let deletions): for command in deletions { _ = try await lab.succeeds(command) }
        case .machine(let name): try await scratch.system.manualSteps.replace(name)
        case nil: break
        }
    }

    /// Returns why the section has failed, if it has.
    ///
    /// An error that has not stopped the section counts only if none of the `written` stores has gone back to a backup.
    private func follow(_ section: Section, restoring written: [FoundData] = []) async throws -> String? {
        let problems = try await scratch.follow(
            section, stepDeadline: timeout + (section.runsPlays ? max(playsTime * 3, .seconds(300)) : .zero))
        guard let error = problems.ignoredError, isOnBase, !written.isEmpty else { return problems.failure }
        for one in written {
            if let last = await lab.lastRecord(of: one.store), last != record { return nil }
        }
        return error
    }

    /// Follows a failed section again with the tables gone, then with the databases gone, since most dumps load only then.
    ///
    /// - Returns: Whether the databases had to be dropped; nil if the section fails in any case.
    private func retryWithoutData(_ section: Section, restoring written: [FoundData]) async throws -> Bool? {
        let databases = stores.filter(\.isInServer).map(\.store)
        for drops in databases.isEmpty ? [] : [false, true] {
            for store in databases { _ = try? await lab.run(drops ? store.drop : store.deletion, of: store) }
            if try await follow(section, restoring: written) == nil { return drops }
        }
        return nil
    }

    /// Stops all services, adds an empty line to each configuration file, and follows a section.
    ///
    /// - Returns: The first service that the section started again, and the files that it restored.
    mutating func repairs(by section: Section) async throws -> (
        service: FoundService?, settings: [(machine: String, path: String)]
    ) {
        let settings = survey.settings.sorted { $0.key < $1.key }
        for service in services { _ = try await lab.succeeds(service.stop) }
        for (machine, paths) in settings {
            try await lab.output(
                of: LabCommand(Self.mark, on: machine), input: paths.joined(separator: "\n") + "\n")
        }
        // Ignore a failure: the section may have a check that needs another of the stopped services.
        _ = try await follow(section)
        var started = [FoundService]()
        var putBack = [(String, String)]()
        for (machine, _) in settings {
            putBack += ((try? await lab.lines(of: LabCommand(Self.unmark, on: machine))) ?? []).map {
                (machine, $0)
            }
        }
        for service in services where try await lab.succeeds(service.runs) { started.append(service) }
        for service in services { _ = try await lab.succeeds(service.start) }
        if try await unhealthyProbes() == nil {
            survey = try await scratch.survey()
        } else {
            isSpoiled = true
        }
        return (started.first, putBack)
    }

    private static let mark = #"""
        rm -rf /run/drill-settings; mkdir -m 700 /run/drill-settings
        while read -r file; do [ ! -w "$file" ] || { cp --parents "$file" /run/drill-settings; echo >>"$file"; }; done
        """#
    /// Prints the marked files that the section has restored, and restores the others.
    private static let unmark = #"""
        cd /run/drill-settings
        find . -type f -printf '/%P\n' | sort | while read -r file; do
            if cmp -s ".$file" "$file"; then echo "$file"; else cat ".$file" >"$file" || true; fi
        done
        """#

    /// Whether a section brings back the data of some servers, once some commands have deleted it.
    mutating func isRestored(_ servers: [LabSurvey.Item], by section: Section, after deletions: [LabCommand])
        async throws -> Bool
    {
        // If every server has a store, the records of the stores have already given the answer.
        guard !deletions.isEmpty,
            servers.contains(where: { server in !stores.contains { $0.isServed(by: server) } })
        else { return false }
        isSpoiled = true
        for command in deletions { _ = try await lab.succeeds(command) }
        guard try await follow(section) == nil else { return false }
        return try await survey.hasData(of: servers, in: scratch.survey(after: survey))
    }

    /// What keeps the lab from becoming healthy; nil if nothing does.
    private func unhealthyProbes() async throws -> String? {
        let notice = Task { [timeout] in
            try await Task.sleep(for: .seconds(15))
            Reporter.shared.tell(
                "the lab is not healthy after that section; waiting up to \(timeout.inWords) …")
        }
        defer { notice.cancel() }
        do { _ = try await scratch.system.becomesHealthy(within: timeout) } catch {
            try Task.checkCancellation()
            return scratch.redact("\(error)")
        }
        return nil
    }
}
