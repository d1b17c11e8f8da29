import Basics
import DrillComponents
import Runbooks
import Surveys

/// A cron job, a timer or a CronJob of a lab, or a command with which a drill takes its backup.
struct ScheduledJob {
    let command: LabCommand
    /// The action that runs it.
    let yaml: String
    /// How a table names it.
    let name: String

    /// Prints the minute, the hour and the command of each cron job and timer that no package has brought.
    private static let list = #"""
        set +e; shopt -s nullglob
        for timer in /etc/systemd/system/timers.target.wants/*; do
            timer=${timer##*/}
            dpkg -S "$timer" &>/dev/null && continue
            at=$(systemctl show --value --property=TimersCalendar "$timer" | sed -En '1s/^[^;]* ([^ :]+):([^ :]+):.*/\2 \1/p')
            echo "${at:-* *} systemctl start --wait $(systemctl show --value --property=Unit "$timer")"
        done
        for file in /etc/cron.*ly/*; do
            at=$(grep -m 1 "^[0-9*].*${file%/*}" /etc/crontab | awk '{print $1, $2}')
            dpkg -S "$file" &>/dev/null || echo "${at:-* *} $file"
        done
        for table in /etc/crontab /etc/cron.d/* /var/spool/cron/crontabs/*; do
            [[ $table = /etc/cron.d/* ]] && dpkg -S "$table" &>/dev/null && continue
            [[ $table = /var/* ]] && owner=${table##*/} || owner=
            variables=$(sed -En 's/^\s*(\w+)\s*=\s*/export \1=/p' "$table" | grep -Ev '^export (MAILTO|SHELL)=' | tr '\n' ';')
            shell=$(sed -En 's/^SHELL\s*=\s*//p' "$table" | tail -n 1)
            sed -En "/run-parts.*cron\./d; s/\\\\%/%/g; s/^\s*@hourly/0 * * * */; s/^\s*@(\w+ly|midnight)/0 0 * * */
                s/^\s*([0-9*]\S*\s+\S+)(\s+\S+){3}\s/\1 $owner /p" "$table" |
                while read -r minute hour user line; do
                    line=$variables$line; echo "$minute $hour runuser -l $user -s ${shell:-/bin/sh} -c ${line@Q}"
                done
        done; true
        """#
    private static let listCronJobs = #"""
        kubectl get cronjobs --all-namespaces --request-timeout=10s --output=json | jq -r '.items[]
            | (.spec.schedule | sub("@hourly"; "0 *") | sub("@.*"; "0 0") | [splits(" +")][:2] | join(" ")) as $at
            | "\($at) \(.metadata.namespace)/\(.metadata.name)"'
        """#

    /// Those of a lab in the order of a night, and then the other commands that its drills take as backups.
    static func all(in lab: RunningLab, of profile: ManifestProfile, survey: LabSurvey) async throws
        -> [ScheduledJob]
    {
        var jobs = try await scheduled(in: lab, survey: survey)
        for (script, machine) in profile.caseOutlines.flatMap(\.backup)
        where !jobs.contains(where: { $0.isRun(by: script, on: machine) }) {
            jobs.append(ScheduledJob(LabCommand(script, on: machine)))
        }
        return jobs
    }

    /// Those that something schedules, in the order of a night.
    static func scheduled(in lab: RunningLab, survey: LabSurvey) async throws -> [ScheduledJob] {
        var found: [(minute: Int, job: ScheduledJob)] = []
        let listed = try await lab.lines(on: lab.machines) { _ in list }
        for machine in lab.machines {
            found += listed[machine, default: []].compactMap(timed).map {
                ($0, ScheduledJob(LabCommand($1, on: machine)))
            }
        }
        if !survey.items(.node).isEmpty {
            found += ((try? await lab.lines(of: LabCommand(listCronJobs))) ?? []).compactMap(timed).map {
                (
                    $0,
                    ScheduledJob(
                        command: LabCommand(CronJobRun($1).script),
                        yaml: "{use: cronjob.run, cronJob: \($1)}", name: $1)
                )
            }
        }
        return found.sorted { $0.minute < $1.minute }.map(\.job)
    }

    /// The minutes since noon of a line such as `30 3 TEXT`, with its text.
    ///
    /// A job of every hour comes before all others.
    static func timed(_ line: String) -> (minute: Int, text: String)? {
        let words = line.split(separator: " ", maxSplits: 2)
        guard words.count == 3 else { return nil }
        let (minute, hour) = (
            Int(words[0].prefix(while: \.isNumber)), Int(words[1].prefix(while: \.isNumber))
        )
        return (60 * (hour.map { ($0 + 12) % 24 } ?? -1) + (minute ?? 0), String(words[2]))
    }

    func isRun(by script: String, on machine: String?) -> Bool {
        machine == command.machine && Self.gist(of: script) == Self.gist(of: command.script)
    }

    /// A command without what only starts it.
    fileprivate static func gist(of script: String) -> String {
        let inner = script.wholeMatch(of: /runuser -l \S+ -s \S+ -c '(?:export [^;]*;)*(.*)'/)?.1
        let unit = script.wholeMatch(of: /systemctl start (?:--wait )?(\S+?)(?:\.service)?/)?.1
        return String(inner ?? unit ?? script[...])
    }
}

extension ScheduledJob {
    init(_ command: LabCommand) {
        let words = Self.gist(of: command.script).replacing(/^cd [^;&]+[;&]+/, with: "").split(
            whereSeparator: \.isWhitespace
        ).drop {
            ["bash", "sh"].contains($0)
        }
        // An option or a variable may have a password.
        let plain = words.drop { $0.contains("=") }.prefix { $0.wholeMatch(of: /[\w\/.][\w\/.@-]*/) != nil }
        let name = plain.prefix(2).map { String($0).fileName }.joined(separator: " ")
        self.init(command: command, yaml: command.yaml, name: name.isEmpty ? "a script" : name)
    }
}
