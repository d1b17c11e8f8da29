import DrillManifest
import Machines
import Provisioning
import StrictYAML

/// `unit.kill`: SIGKILL for every process of a systemd unit, which comes back only if its `Restart=` says so.
struct UnitKill: Action, Component {
    static let keys = ["target", "unit"]

    private let machines: [String]
    private let unit: String

    init(_ keys: YAMLMapping, _ components: Components) throws {
        machines = try components.targets(keys)
        unit = try keys.require("unit").unitName()
    }

    var summary: String { "\(unit) killed" }
    var target: String { machines.joined(separator: ", ") }

    /// Prints the unit's processes, and fails if it has none; `systemctl kill` would succeed in that case.
    private static let list = #"""
        show() { systemctl show --value --property="$1" "$0"; }
        [ "$(show LoadState)" != not-found ] || { echo "there is no such unit" >&2; exit 1; }
        group=$(show ControlGroup)
        for file in /proc/[0-9]*/cgroup; do
            while IFS=: read -r _ _ path; do
                case $path/ in "${group:-none}"/*) echo "${file//[!0-9]/}"; found=yes; break ;; esac
            done 2>/dev/null <"$file"
        done
        [ -n "$found" ] || { echo "it is $(show ActiveState) ($(show SubState)) and has no process" >&2; exit 1; }
        """#

    func perform(in testbed: Testbed) async throws {
        var processes: [String: [Int]] = [:]
        for machine in machines {
            let output = try await testbed.run(["bash", "-c", Self.list, unit], on: machine)
            guard output.exit == 0 else {
                throw DrillError(
                    "\(unit) has no process to kill on \(machine)", lastSeen: output.lastLine,
                    next: "name a unit that runs there")
            }
            processes[machine] = output.stdout.split(separator: "\n").compactMap { Int($0) }
        }
        try await testbed.sandbox.everyMachine(machines) { [processes] machine in
            try await testbed.output(of: ["systemctl", "kill", "--signal=KILL", unit], on: machine.name)
            try await testbed.awaitEnd(of: processes[machine.name] ?? [], on: machine.name)
        }
    }
}

extension YAMLNode {
    /// The name of one systemd unit; a pattern is refused.
    func unitName() throws -> String {
        try string(matching: /[A-Za-z0-9][A-Za-z0-9:_.@\\-]*/, "the name of one unit, such as nginx.service")
    }
}
