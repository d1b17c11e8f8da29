import Basics
package import DrillLab
import FaultsAndProbes
import Foundation
import Provisioning
package import Runbooks
import StrictYAML
package import Surveys

/// A cron job, a timer or a CronJob of a lab, or a command with which a drill takes its backup.
package struct ScheduledJob {
    /// A job as `jobs.py` lists it.
    struct Listed: Decodable {
        let name: String
        /// Its minute and its hour.
        let time: String
        var command = ""
        /// Its schedule in cron's syntax; nil for a job of systemd or anacron.
        var schedule: String?
        /// The seconds between two runs, for a job that is scheduled relative to its last run.
        var interval: Double?
        /// Nil if its schedule could not be read.
        var timetables: [Timetable]?
        /// For a CronJob, the paths at which its containers mount an `emptyDir`.
        var emptyDirs: [String]?

        /// Its start in minutes after noon, so that a night sorts in order; nil for a job that runs every hour.
        var minute: Int? {
            let numbers = time.split(separator: " ").map { Int($0.prefix(while: \.isNumber)) }
            guard numbers.count == 2, let hour = numbers[1] else { return nil }
            return 60 * ((hour + 12) % 24) + (numbers[0] ?? 0)
        }
    }

    /// The command that starts the job.
    let command: LabCommand
    /// The manifest action that runs the job, as YAML.
    package private(set) var yaml: String
    /// The job's short name in the table of data.
    package private(set) var name: String
    /// Nil if nothing schedules it.
    private(set) var listed: Listed?
    /// The runbook section that is followed instead of a command, for a manual backup.
    package private(set) var section: Section?
    /// Why the job's schedule could not be read; nil if it could.
    private(set) var unreadSchedule: String?

    private static let listCronJobs = #"""
        kubectl get cronjobs --all-namespaces --request-timeout=10s --output=json | jq -c '.items[] | {
            name: "\(.metadata.namespace)/\(.metadata.name)", command: "", schedule: .spec.schedule,
            emptyDirs: (.spec.jobTemplate.spec.template.spec | [.volumes[]? | select(.emptyDir).name] as $names |
                [.. | .volumeMounts?[]? | select(.name | IN($names[])).mountPath] | unique),
            time: .spec.schedule | sub("@hourly"; "0 *") | sub("@.*"; "0 0") | [splits(" +")][:2] | join(" ")}'
        """#

    /// A lab's scheduled jobs in the order in which they run at night, then the other backup commands of its drills.
    ///
    /// - Parameter byHand: Manual backups; they come first, so that a scheduled job's copy replaces theirs.
    package static func all(
        in lab: LabAccess, of profile: Profile, survey: LabSurvey, byHand: [ScheduledJob]
    ) async throws
        -> [ScheduledJob]
    {
        var jobs = try await byHand + scheduled(in: lab, survey: survey)
        for step in profile.caseOutlines.flatMap(\.backup) where !jobs.contains(where: { $0.isRun(by: step) })
        {
            if case .command(let script, let machine) = step {
                jobs.append(ScheduledJob(LabCommand(script, on: machine)))
            } else if case .section(let title) = step {
                jobs.append(
                    ScheduledJob(try profile.runbook().section(titled: title, drill: title, case: nil)))
            }
        }
        return jobs
    }

    /// The lab's cron jobs, timers and CronJobs, in the order in which they run at night.
    static func scheduled(in lab: LabAccess, survey: LabSurvey) async throws -> [ScheduledJob] {
        func jobs(_ lines: [String]?, on machine: String?) throws -> [ScheduledJob] {
            try (lines ?? []).map {
                try ScheduledJob(JSONDecoder().decode(Listed.self, from: Data($0.utf8)), on: machine)
            }
        }
        let listed = try await lab.lines(on: lab.machines) { _ in JobRun.script(starting: nil) }
        var found = try lab.machines.flatMap { try jobs(listed[$0], on: $0) }
        if !survey.items(.node).isEmpty {
            found += try jobs(try? await lab.lines(of: LabCommand(listCronJobs)), on: nil)
        }
        return night(of: try await withTimetables(found))
    }

    /// Adds a timetable to each job with a cron schedule; timers already have theirs from systemd.
    static func withTimetables(_ jobs: [ScheduledJob]) async throws -> [ScheduledJob] {
        var known: [Timetable.Scheduler: [String: Timetable]] = [:]
        var problem = "it cannot be read"
        do {
            for scheduler in Timetable.Scheduler.allCases {
                let schedules = jobs.filter { $0.scheduler == scheduler }.compactMap(\.listed?.schedule)
                known[scheduler] = try await Timetable.of(Set(schedules), for: scheduler)
            }
        } catch  where !Task.isCancelled {
            problem = "\(error)"
        }
        return jobs.map { job in
            guard let schedule = job.listed?.schedule else { return job }
            let timetable = known[job.scheduler]?[schedule]
            var timed = job
            timed.listed?.timetables = timetable.map { [$0] }
            if timetable == nil { timed.unreadSchedule = "its schedule is `\(schedule)`, and \(problem)" }
            return timed
        }
    }

    /// The program that reads the job's schedule; a job without a machine is a Kubernetes CronJob.
    private var scheduler: Timetable.Scheduler { command.machine == nil ? .kubernetes : .cron }

    /// The longest time in which none of some jobs starts, in seconds; nil if that is not known.
    static func longestPause(of jobs: [ScheduledJob]) -> Double? {
        let listed = jobs.compactMap(\.listed)
        guard !listed.isEmpty, listed.allSatisfy({ $0.timetables != nil }) else { return nil }
        let byCalendar = Timetable.longestPause(of: listed.flatMap { $0.timetables ?? [] })
        return listed.compactMap(\.interval).reduce(byCalendar, min)
    }

    /// Throws if the job's schedule never fires, such as on 30 February, which its scheduler would not report.
    func checkSchedule() throws(NotYet) {
        guard let schedule = listed?.schedule, let why = listed?.timetables?.first?.whyNeverFires(schedule)
        else { return }
        var error = NotYet(why)
        error.exit = JobNeverRuns.status
        throw error
    }

    /// Sorts jobs by their time of night; an hourly job runs before the others, and again after them.
    static func night(of jobs: [ScheduledJob]) -> [ScheduledJob] {
        let hourly = jobs.filter { $0.listed?.minute == nil }
        let others = jobs.filter { $0.listed?.minute != nil }.sorted {
            $0.listed?.minute ?? 0 < $1.listed?.minute ?? 0
        }
        return hourly + others + (others.isEmpty ? [] : hourly)
    }

    func isRun(by step: Profile.BackupStep) -> Bool {
        if let section { return step == .section(section.title) }
        guard case .command(let script, let machine) = step else {
            return step == .job(listed?.name ?? "", machine: command.machine)
        }
        let own = listed?.command.replacing("\\%", with: "%") ?? command.script
        return machine == command.machine && Self.gist(of: script) == Self.gist(of: own)
    }

    /// A command without its `runuser` or `systemctl start` wrapper.
    fileprivate static func gist(of script: String) -> String {
        let inner = script.wholeMatch(of: /runuser -l \S+ (?:-s \S+ )?-c '(?:export [^;]*;)*(.*)'/)?.1
        let unit = script.wholeMatch(of: /systemctl start (?:--wait )?(\S+?)(?:\.service)?/)?.1
        return String(inner ?? unit ?? script[...])
    }

    /// A short name from a script's first words, without options and variables, which may contain a password.
    fileprivate static func name(of script: String) -> String? {
        let words = gist(of: script).replacing(/^(cd|test|\[) [^;&]+[;&]+/, with: "").split(
            whereSeparator: \.isWhitespace
        )
        .drop { ["bash", "sh"].contains($0) || $0.contains("=") }
        let plain = words.prefix { $0.wholeMatch(of: /[\w\/.][\w\/.@-]*/) != nil }.prefix(2)
        return plain.isEmpty || plain.first == "if"
            ? nil : plain.map { String($0).fileName }.joined(separator: " ")
    }
}

extension ScheduledJob {
    package init(_ command: LabCommand) {
        self.init(command: command, yaml: command.yaml, name: Self.name(of: command.script) ?? "a script")
    }

    package init(_ section: Section) {
        self.init(
            command: LabCommand(""),
            yaml: "{use: section.follow, section: \(YAMLText.quoted(section.title))}",
            name: "\"\(section.title)\"", section: section)
    }

    /// - Parameter machine: Nil for a CronJob.
    init(_ job: Listed, on machine: String?) {
        listed = job
        name = Self.name(of: job.command) ?? job.name
        if let machine {
            command = LabCommand(JobRun.script(starting: job.name), on: machine)
            yaml = "{use: job.run, on: \(machine), job: \(YAMLText.quoted(job.name))}"
        } else {
            command = LabCommand(CronJobRun(job.name).script)
            yaml = "{use: cronjob.run, cronJob: \(job.name)}"
        }
    }

    /// The same job without the argument in its name, if that is a private value, such as a decrypted password.
    package func withoutArgument(if isPrivate: (String) -> Bool) -> ScheduledJob {
        let words = name.split(separator: " ").map(String.init)
        guard listed != nil, words.count == 2, isPrivate(words[1]) else { return self }
        var job = self
        job.name = words[0]
        if yaml.contains(words[1]) {
            job.yaml =
                LabCommand("TODO: give the job \(words[0]) a name in its crontab", on: command.machine).yaml
        }
        return job
    }

    /// Its whole name, with its machine.
    package var title: String { "`\(listed?.name ?? name)`" + (command.machine.map { " on \($0)" } ?? "") }
}
