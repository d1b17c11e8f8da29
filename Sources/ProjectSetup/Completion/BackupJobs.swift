import DrillComponents
import DrillEngine
import Foundation
import Machines
import Runbooks
import Surveys

/// The scheduled jobs of a scratch lab, with what each was seen to write.
struct BackupJobs {
    struct Job {
        /// The action that runs it.
        let yaml: String
        /// The files that it has written, by their machines.
        var files: [String: Set<String>] = [:]
        var writesObjects = false
        /// The earlier jobs whose files it has read, as one does that uploads a dump.
        var sources: Set<Int> = []
    }

    /// Those that have succeeded, by their numbers: each store took a record with that number just before the job ran.
    private(set) var jobs: [Int: Job] = [:]
    private(set) var failures: [String] = []
    private let lab: RunningLab

    /// Prints the command of each cron job and timer that no package has brought.
    private static let list = #"""
        set +e; shopt -s nullglob
        for timer in /etc/systemd/system/timers.target.wants/*; do
            dpkg -S "${timer##*/}" &>/dev/null || echo "systemctl start --wait $(systemctl show --value --property=Unit "${timer##*/}")"
        done
        for file in /etc/cron.*ly/*; do dpkg -S "$file" &>/dev/null || echo "$file"; done
        for table in /etc/crontab /etc/cron.d/* /var/spool/cron/crontabs/*; do
            [[ $table = /etc/cron.d/* ]] && dpkg -S "$table" &>/dev/null && continue
            [[ $table = /var/* ]] && owner=${table##*/} || owner=
            variables=$(sed -En 's/^\s*(\w+)\s*=\s*/export \1=/p' "$table" | grep -Ev '^export (MAILTO|SHELL)=' | tr '\n' ';')
            shell=$(sed -En 's/^SHELL\s*=\s*//p' "$table" | tail -n 1)
            sed -En "/run-parts.*cron\./d; s/\\\\%/%/g; s/^\s*(@\w+ly|@midnight|[0-9*]\S*(\s+\S+){4})\s/$owner /p" "$table" |
                while read -r user line; do line=$variables$line; echo "runuser -l $user -s ${shell:-/bin/sh} -c ${line@Q}"; done
        done; true
        """#
    private static let listCronJobs = #"""
        kubectl get cronjobs --all-namespaces --request-timeout=10s --output=json | jq -r '.items[].metadata | "\(.namespace)/\(.name)"'
        """#
    private static let stamp = "/run/drill-stamp", watched = "/run/drill-backups", log = "/run/drill-reads"
    private static let notBackups = [
        "/proc", "/sys", "/dev", "/run", "/usr/lib", "/usr/share", "/var/log", "*/containerd", "*/overlay2",
        "*/systemd",
    ]

    /// Runs each job once.
    init(in lab: RunningLab, of sandbox: Sandbox, survey: LabSurvey, beforeEach: (Int) async throws -> Void)
        async throws
    {
        self.lab = lab
        var found: [(yaml: String, command: LabCommand)] = []
        for machine in lab.machines {
            found += try await lab.lines(of: LabCommand(Self.list, on: machine)).map {
                LabCommand($0, on: machine)
            }.map { ($0.yaml, $0) }
        }
        if !survey.items(.node).isEmpty {
            found += ((try? await lab.lines(of: LabCommand(Self.listCronJobs))) ?? []).map {
                ("{use: cronjob.run, cronJob: \($0)}", LabCommand(CronJobRun($0).script))
            }
        }
        for (number, one) in zip(1..., found) {
            Reporter.shared.tell("running job \(number) of \(found.count): \(one.yaml)")
            try await beforeEach(number)
            try await watchReads()
            for machine in lab.machines {
                try await lab.output(of: LabCommand("touch \(Self.stamp)", on: machine))
            }
            var job = Job(yaml: one.yaml)
            let began = Date()
            do { try await lab.output(of: one.command) } catch let error as NotYet {
                failures.append("the job \(one.yaml) fails in the lab: \(error)")
                continue
            }
            for machine in lab.machines {
                let pruned = (Self.notBackups + survey.rewrittenPaths(on: machine)).map {
                    "-path \($0.asShellWord) -prune -o "
                }
                let find = "find / \(pruned.joined()) -type f -size +0 -cnewer \(Self.stamp) -print || true"
                job.files[machine] = Set(try await lab.lines(of: LabCommand(find, on: machine)))
            }
            job.writesObjects = sandbox.hasObjects(writtenSince: began)
            job.sources = Set(try await reads().keys)
            jobs[number] = job
        }
    }

    /// The files that any of them has written, by their machines.
    var files: [String: Set<String>] { jobs.values.reduce(into: [:]) { $0.merge($1.files) { $0.union($1) } } }

    /// The jobs that a section needs, in their order, each with the sentence that says why.
    ///
    /// - Parameters:
    ///   - reads: What the section has read.
    ///   - stores: The label of a store that has gone back to the time of a job, by that job.
    ///   - hasPutBackFiles: Whether the section must have got some data from somewhere.
    func needed(reads: [Int: String], stores: [Int: String], hasPutBackFiles: Bool) -> [(
        yaml: String, why: String
    )] {
        var reasons = reads.mapValues { "The section reads \($0), which this job writes." }
        reasons.merge(stores.mapValues { "The section takes \($0) back to the time of this job." }) {
            first, _ in first
        }
        // Reads from a bucket are not seen.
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
        return reasons.sorted(by: <).compactMap { number, why in jobs[number].map { ($0.yaml, why) } }
    }

    /// Begins to note which of those files are read.
    func watchReads() async throws {
        let program = String(decoding: PackageResources.watch_reads_py, as: UTF8.self)
        let script = """
            cat >\(Self.watched); : >\(Self.log)
            systemctl stop drill-reads || true
            printf %s \(program.asShellWord) >\(Self.log).py
            systemd-run --collect --unit=drill-reads --service-type=forking python3 -IS \(Self.log).py \(Self.watched) \(Self.log)
            """
        for (machine, files) in files where !files.isEmpty {
            try await lab.output(of: LabCommand(script, on: machine), input: files.joined(separator: "\n"))
        }
    }

    /// For each job of which files have been read since then, and not written, one of them.
    func reads() async throws -> [Int: String] {
        var events: [String: Set<String>] = [:]
        for machine in files.keys {
            events[machine] = Set(
                try await lab.lines(of: LabCommand("sort -u \(Self.log) || true", on: machine)))
        }
        return jobs.compactMapValues { job in
            events.flatMap { machine, seen in
                job.files[machine, default: []].filter {
                    seen.contains("read \($0)") && !seen.contains("written \($0)")
                }
            }.max()
        }
    }
}
