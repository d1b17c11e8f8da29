import DrillComponents
import DrillEngine
import Machines
import Runbooks
import Surveys

/// The probes, stores and backups of a running lab that have worked when they were tried.
struct TriedLab {
    let lab: RunningLab
    private(set) var services: [FoundService] = []
    /// Those that ran when the plays ended, and have not come back after the boot that followed.
    private(set) var notBooted: [FoundService] = []
    private(set) var probes: [(name: String, command: LabCommand)] = []
    private(set) var data: [FoundData] = []
    /// What was found and is not covered, in sentences.
    private(set) var gaps: [String] = []

    /// Surveys a lab, and tries what it finds; `started` are the units that the plays start.
    init(_ lab: RunningLab, started: [String], triesStores: Bool) async throws {
        self.lab = lab
        for service in FoundService.all(in: try await lab.survey(), started: started) {
            if try await lab.succeeds(service.probe, within: .seconds(60)) {
                services.append(service)
            } else {
                gaps.append("\(service.label) does not become healthy")
            }
        }
        probes = services.map { ($0.label, $0.probe) }
        // Their ports and databases are open only now.
        let survey = try await lab.survey()
        gaps += survey.unread.map { "\($0) could not be read" }
        for port in survey.items(.port) { try await addProbe(of: port) }
        for machine in lab.machines where !services.contains(where: { $0.machine == machine }) {
            probes.append(("ssh on \(machine)", LabCommand("ssh \(machine) true")))
        }
        if triesStores {
            for found in FoundData.all(in: survey, on: lab.machines) { try await addStore(in: found) }
            for machine in data.map(\.store.whereabouts).distinct { try await findBackups(on: machine) }
            gaps += survey.items(.database).filter { !lab.machines.contains($0.place) }.map {
                "\($0.label) has no store"
            }
        }
        for machine in lab.machines { try await findWhatDidNotBoot(on: machine, started: started) }
    }

    private mutating func addProbe(of port: LabSurvey.Item) async throws {
        let program = port.about["program", default: ""]
        guard !FoundService.stock.contains(program), !program.hasPrefix("systemd-") else { return }
        let isLocal = port.about["reach"] == "local"
        let page = LabCommand(
            "curl -fsS -m 5 -o /dev/null http://\(isLocal ? "localhost" : port.place):\(port.name)/",
            on: isLocal ? port.place : nil)
        let socket = LabCommand("ss -Hltn sport = :\(port.name) | grep LISTEN", on: port.place)
        for probe in [page, socket] where try await lab.succeeds(probe) {
            return probes.append(("port \(port.name) on \(port.place)", probe))
        }
        gaps.append("\(port.label) does not stay open")
    }

    private mutating func addStore(in found: FoundData) async throws {
        let (kind, machine, path) = (
            found.store.kind, found.store.whereabouts, found.store.settings["path", default: ""]
        )
        guard !path.hasPrefix("/proc/") else {
            return gaps.append("\(found.name) on \(machine) is in a container, and on no volume")
        }
        // A dump restores a database, and no other file beside it.
        let names = "-name PG_VERSION -o -name ibdata1 -o -name dump.rdb -o -name appendonlydir"
        let isOfServer = LabCommand("find \(path.asShellWord) -maxdepth 3 \(names) | grep .", on: machine)
        if kind == .folder, try await lab.succeeds(isOfServer) { return }
        // Redis may listen on the machine's address alone.
        let byName = MachineStore(
            kind, in: found.store.place, found.store.settings.merging(["host": machine]) { $1 })
        do {
            var tried = found
            tried.store = try await lab.firstThatWorks(of: [found.store] + (kind == .redis ? [byName] : []))
            data.append(tried)
        } catch let error as NotYet {
            gaps.append("\(found.label) has no store: \(error)")
        }
    }

    /// Prints for each cron job and timer its command, its text with that of the scripts that it names, and a NUL.
    private static let listJobs = #"""
        set +e; shopt -s nullglob
        job() {
            printf '%s\n%s\n' "$1" "$2"
            grep -o '/[[:alnum:]_./-]*' <<<"$2" | while read -r file; do
                [ -f "$file" ] && cmp -sn 2 "$file" <<<'#!' && ! dpkg -S "$file" &>/dev/null && head -c 65536 "$file"
            done
            printf '\0'
        }
        for timer in /etc/systemd/system/timers.target.wants/*; do
            dpkg -S "${timer##*/}" &>/dev/null && continue
            unit=$(systemctl show --value --property=Unit "${timer##*/}")
            job "systemctl start --wait $unit" "$(systemctl cat "$unit")"
        done
        for file in /etc/cron.*ly/*; do dpkg -S "$file" &>/dev/null || job "$file" "$file"; done
        for table in /etc/crontab /etc/cron.d/* /var/spool/cron/crontabs/*; do
            [[ $table = /var/* ]] && owner=${table##*/} || owner=
            sed -En "s/\\\\%/%/g; s/^\s*(@\w+ly|[0-9*]\S*(\s+\S+){4})\s/$owner /p" "$table" |
                while read -r user line; do job "runuser -l $user -s /bin/sh -c ${line@Q}" "$line"; done
        done
        """#

    private mutating func findBackups(on machine: String) async throws {
        for job in try await lab.output(of: LabCommand(Self.listJobs, on: machine)).split(separator: "\0")
        where job.contains(/backup|dump|\b(restic|borg|rsync|rclone|tar|cp)\b/) {
            let command = LabCommand(String(job.prefix { !$0.isNewline }), on: machine)
            let copied = data.indices.filter {
                data[$0].store.whereabouts == machine && data[$0].backup == nil
                    && data[$0].isCopied(by: String(job))
            }
            guard let first = copied.first else { continue }
            do {
                try await lab.output(of: command)
                for index in copied { data[index].backup = command }
            } catch let error as NotYet {
                gaps.append("the job that seems to back up \(data[first].label) fails here: \(error)")
            }
        }
    }

    /// Finds what was lost in the boot that comes before a lab is up.
    ///
    /// Without this, a power cut would not miss it.
    private mutating func findWhatDidNotBoot(on machine: String, started: [String]) async throws {
        var stopped = started.map { FoundService(unit: $0, on: machine) }
        for manager in ["docker", "podman"] {
            let list = LabCommand("\(manager) ps --all --format '{{.Names}}' || true", on: machine)
            stopped += try await lab.output(of: list).split(separator: "\n").map {
                FoundService(name: String($0), machine: machine, manager: manager)
            }
        }
        for service in stopped where !services.contains(service) {
            guard try await !lab.succeeds(service.probe), try await lab.succeeds(service.start) else {
                continue
            }
            // One that ends by itself is a job, such as a migration.
            if try await lab.succeeds(service.probe, within: .seconds(10)),
                try await !lab.succeeds(service.probe.negated, within: .seconds(5))
            {
                notBooted.append(service)
            }
            _ = try await lab.succeeds(service.stop)
        }
    }

    /// Whether a service can be killed, is seen to be down then, and comes back when it is started.
    func survivesKill(of service: FoundService) async throws -> Bool {
        let isDown =
            try await lab.succeeds(service.kill)
            ? try await lab.succeeds(service.probe.negated, within: .seconds(10)) : false
        _ = try await lab.succeeds(service.start)
        return try await lab.succeeds(service.probe, within: .seconds(60)) && isDown
    }
}
