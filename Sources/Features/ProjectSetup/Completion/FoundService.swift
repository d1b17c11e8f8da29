import JobWatching
import Provisioning
import StrictYAML
import Surveys

/// A systemd unit or a container that the plays have installed, with the commands that check, kill and start it.
struct FoundService: Sendable, Hashable {
    let name: String
    let machine: String
    /// `systemctl`, `docker` or `podman`.
    let manager: String
    /// False for a unit whose main process systemd does not know, such as an init.d script.
    var hasMainProcess = true

    static func == (left: Self, right: Self) -> Bool {
        (left.name, left.machine, left.manager) == (right.name, right.machine, right.manager)
    }

    func hash(into hasher: inout Hasher) { hasher.combine([name, machine, manager]) }

    /// Units that every server has, or that only host other services, like `docker`.
    static let stock = [
        "ssh", "sshd", "cron", "dbus", "rsyslog", "polkit", "qemu-guest-agent", "avahi-daemon", "containerd",
        "docker",
        "unattended-upgrades",
    ]

    /// The running services, containers first; a unit in `stock` is included only if the plays start it.
    static func all(in survey: LabSurvey, started: [String]) -> [FoundService] {
        let containers = survey.items(.container).map { item in
            let hasDocker = survey.items(.unit).contains {
                $0.place == item.place && $0.name.hasPrefix("docker.")
            }
            return FoundService(
                name: item.name, machine: item.place, manager: hasDocker ? "docker" : "podman")
        }
        let units = survey.items(.unit).filter {
            $0.states.contains("runs") && $0.name.hasSuffix(".service")
                && ($0.about["pid", default: "0"] != "0" || $0.about["main process"] != nil)
        }
        .map { item in
            var service = FoundService(unit: item.name, on: item.place)
            service.hasMainProcess = item.about["main process"] == nil
            return service
        }
        .sorted { ($0.machine, $0.name) < ($1.machine, $1.name) }
        return containers + units.filter { !$0.isStock }
            + units.filter { $0.isStock && started.contains($0.name) }
    }

    var isUnit: Bool { manager == "systemctl" }
    var isStock: Bool { isUnit && (Self.stock.contains(name) || name.hasPrefix("systemd-")) }
    var label: String { "\(name) on \(machine)" }
    /// Its name without the instance: `postgresql` for `postgresql@15-main`.
    var stem: String { String(name.prefix { $0 != "@" }) }

    var probe: LabCommand {
        // A unit without a main process stays `active` after its last process is gone, so check its `SubState`.
        guard hasMainProcess else { return command(property("SubState") + " | grep -x running") }
        return command(
            isUnit
                ? "systemctl is-active \(word)"
                : inspect("{{.State.Status}} {{with .State.Health}}{{.Status}}{{end}}")
                    + #" | grep -Ex "running (healthy)?""#)
    }

    /// Succeeds once it runs, even if it is not healthy yet.
    var runs: LabCommand { isUnit ? probe : command(inspect("{{.State.Running}}") + " | grep -x true") }

    /// Waits until a unit's program has run for 45 s, and fails if the unit ends before that.
    var keepsRunning: LabCommand {
        guard hasMainProcess else {
            return command(
                """
                start=$(date -d "$(\(property("ActiveEnterTimestamp")))" +%s)
                while \(probe.script) && [ $(($(date +%s) - start)) -lt 45 ]; do sleep 1; done
                \(probe.script)
                """)
        }
        return command(
            """
            pid=$(systemctl show --value --property=MainPID \(word))
            while age=$(ps -o etimes= -p "$pid") && [ "$age" -lt 45 ]; do sleep 1; done
            [ -n "$age" ] || [ "$(systemctl is-active \(word))" != inactive ]
            """)
    }

    var start: LabCommand { command("\(manager) start \(word)") }
    var stop: LabCommand { command("\(manager) stop \(word)") }

    /// Kills it so that it stays down, whatever its restart policy is.
    var kill: LabCommand {
        command(isUnit ? "systemctl kill --signal=KILL \(word); \(stop.script)" : "\(manager) kill \(word)")
    }

    /// The component that kills it as a crash does.
    var crash: String {
        let kind = isUnit ? "unit" : "container"
        return "{use: \(kind).kill, target: \(machine), \(kind): \(YAMLText.quoted(name))}"
    }

    /// Succeeds if its manager starts it again after a crash.
    var restartsItself: LabCommand {
        command(
            property("Restart", "HostConfig.RestartPolicy.Name") + #" | grep -E "always|unless|on-(fail|ab)""#
        )
    }

    /// Succeeds once its manager has restarted it.
    var hasRestarted: LabCommand { command(property("NRestarts", "RestartCount") + " | grep -vx 0") }

    private var word: String { name.asShellWord }

    private func command(_ script: String) -> LabCommand { LabCommand(script, on: machine) }

    private func inspect(_ format: String) -> String { "\(manager) inspect --format \"\(format)\" \(word)" }

    private func property(_ name: String) -> String { "systemctl show --value --property=\(name) \(word)" }

    private func property(_ ofUnit: String, _ ofContainer: String) -> String {
        isUnit ? property(ofUnit) : inspect("{{.\(ofContainer)}}")
    }
}

extension FoundService {
    init(unit: String, on machine: String) {
        self.init(name: unit.replacing(/\.service$/, with: ""), machine: machine, manager: "systemctl")
    }
}
