import DrillManifest
import Machines
import Provisioning
import StrictYAML

/// `container.kill`: SIGKILL for the first process of each container of a name.
///
/// The runtime is not asked to do it: after `docker kill` a restart policy does not apply, and after a crash it does.
struct ContainerKill: Action, Component {
    static let keys = ["target", "container", "pod"]

    private let machines: [String]
    private let name: String
    private let pod: String?

    init(_ keys: YAMLMapping, _ components: Components) throws {
        machines = try components.targets(keys)
        name = try keys.require("container").string()
        pod = try keys["pod"]?.podPattern()
    }

    private var subject: String { "container \(name)\(pod.map { " of \($0)" } ?? "")" }
    var summary: String { "\(subject) killed" }
    var target: String { machines.joined(separator: ", ") }

    /// One match on any of the machines is enough, since a pod may run on any node.
    func perform(in testbed: Testbed) async throws {
        var processes: [String: [Int]] = [:]
        var seen: [String] = []
        for machine in machines {
            let running = try await RunningContainers(on: machine, in: testbed)
            let found = running.matching(name, pod: pod).map(\.pid)
            if !found.isEmpty { processes[machine] = found }
            seen.append("\(machine) runs \(running.inventory)")
        }
        guard !processes.isEmpty else {
            throw DrillError(
                "there is no \(subject) to kill", lastSeen: seen.joined(separator: "; "),
                next: "name a container that runs there")
        }
        try await testbed.sandbox.everyMachine(Array(processes.keys)) { [processes] machine in
            let own = processes[machine.name] ?? []
            try await testbed.output(of: ["kill", "-KILL"] + own.map(String.init), on: machine.name)
            try await testbed.awaitEnd(of: own, on: machine.name)
        }
    }
}

extension YAMLNode {
    /// A pattern for pods, with their namespace.
    func podPattern() throws -> String {
        try string(matching: /[^\/\s]+\/[^\/\s]+/, "NAMESPACE/POD, such as shop/web-*")
    }
}
