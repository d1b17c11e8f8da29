import DrillManifest
import Machines
import Provisioning
import StrictYAML

/// `memory.limit`: a unit or a container gets less memory than it needs, and the kernel's OOM killer acts.
struct MemoryLimit: Action, Component {
    static let keys = ["on", "unit", "container", "pod", "max"]

    private enum Subject {
        /// Its limit stays, also after a reboot.
        case unit(String)
        /// Its limit is set on its cgroup, and so is lost when the container restarts.
        case container(String, pod: String?)
    }

    let target: String
    private let subject: Subject
    private let mostMB: Int

    init(_ keys: YAMLMapping, _ components: Components) throws {
        target = try components.machine(keys.require("on"))
        mostMB = try keys.require("max").mebibytes()
        let (key, name) = try keys.exactlyOne(of: ["unit", "container"])
        if key == "unit", let pod = keys["pod"] { throw pod.error("this goes with `container`") }
        subject =
            try key == "unit"
            ? .unit(name.unitName()) : .container(name.string(), pod: keys["pod"]?.podPattern())
    }

    private var name: String {
        switch subject {
        case .unit(let unit): unit
        case .container(let name, let pod): "container \(name)\(pod.map { " of \($0)" } ?? "")"
        }
    }

    var summary: String { "\(name) limited to \(mostMB) MiB" }
    var needsLimits: Bool { true }

    private static let limitUnit = """
        systemctl is-active --quiet "$0" || { echo "$0 does not run" >&2; exit 1; }
        systemctl set-property "$0" MemorySwapMax=0 MemoryMax="$1"
        """

    private static let limitProcesses = """
        for process; do
            group=/sys/fs/cgroup$(sed -n 's/^0:://p' "/proc/$process/cgroup")
            [ -e "$group/memory.max" ] && [ "${group%.service}" = "$group" ] ||
                { echo "its runtime gives it no cgroup of its own with a memory limit" >&2; exit 1; }
            [ ! -e "$group/memory.swap.max" ] || echo 0 >"$group/memory.swap.max"
            echo "$0" >"$group/memory.max"
        done
        """

    func perform(in testbed: Testbed) async throws {
        switch subject {
        case .unit(let unit):
            try await testbed.output(of: ["sh", "-ec", Self.limitUnit, unit, "\(mostMB)M"], on: target)
        case .container(let container, let pod):
            let running = try await RunningContainers(on: target, in: testbed)
            let processes = running.matching(container, pod: pod).map { "\($0.pid)" }
            guard !processes.isEmpty else {
                throw DrillError(
                    "there is no \(name) to limit", lastSeen: "\(target) runs \(running.inventory)",
                    next: "name a container that runs there")
            }
            try await testbed.output(
                of: ["sh", "-ec", Self.limitProcesses, "\(mostMB)M"] + processes, on: target)
        }
    }

    /// Sums the OOM kills of the topmost cgroups, whose counts include all cgroups below them, even deleted ones.
    private static let countKills =
        "awk '$1 == \"oom_kill\" { sum += $2 } END { print sum + 0 }' /sys/fs/cgroup/*/memory.events"

    var confirmations: [ConfirmProbe] {
        let killed = ConfirmProbe.own(
            "the kernel's count of OOM kills", within: .seconds(60), readsHistory: true
        ) {
            let count = try await $0.answer(of: ["sh", "-c", Self.countKills], on: target).dropLast()
            guard count != "0" else { throw NotYet("nothing on \(target) was OOM-killed") }
            return "OOM kills on \(target): \(count)"
        }
        guard case .unit(let unit) = subject else { return [killed] }
        let limited = ConfirmProbe.own("the limit of \(unit)") {
            let limit = try await $0.answer(
                of: ["systemctl", "show", "--value", "--property=MemoryMax", unit], on: target)
            guard let bytes = Int(limit.dropLast()), bytes <= mostMB << 20 else {
                throw NotYet("its memory limit is still higher than requested")
            }
            return "\(unit) may use \(bytes >> 20) MiB"
        }
        return [killed, limited]
    }
}
