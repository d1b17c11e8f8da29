import Machines
import Provisioning
import StrictYAML

/// `machine.unreachable`: neither the operator nor any running peer gets an answer from a machine's port 22.
struct MachineUnreachable: Probe, Component {
    static let keys = ["target"]

    let machines: [String]

    var summary: String { "port 22, from the operator's side and from each running peer" }

    /// Prints the machines that answer.
    ///
    /// A refusal is an answer too. An accepted connection without a greeting is none:
    /// the kernel of a container machine accepts it even while the machine hangs.
    private static let knock = #"""
        for name; do
            { said=$(timeout "$0" bash -c 'exec 3<>"/dev/tcp/$0/22" && read -r -u 3' "$name" 2>&1) ||
                [[ $said = *refused* ]]; } && echo "$name" &
        done
        wait
        """#

    func check(in testbed: Testbed) async throws -> String {
        var vantages: [String?] = [nil]
        for (name, peer) in testbed.sandbox.machines where !machines.contains(name) {
            if await peer.isOn, await peer.isPluggedIn, try await !peer.isHanging { vantages.append(name) }
        }
        let command = ["bash", "-c", Self.knock, "\(2 * testbed.slowdown)"] + machines
        try await withThrowingTaskGroup { group in
            for vantage in vantages {
                group.addTask {
                    let answering = try await testbed.output(of: command, on: vantage).split(separator: "\n")
                    guard answering.isEmpty else {
                        throw NotYet(
                            "\(answering.joined(separator: ", ")) answers \(vantage ?? "the operator")")
                    }
                }
            }
            try await group.waitForAll()
        }
        let askers = vantages.map { $0 ?? "the operator" }.sorted().joined(separator: ", ")
        return "no answer from \(machines.joined(separator: ", ")) to \(askers)"
    }
}

extension MachineUnreachable {
    init(_ keys: YAMLMapping, _ components: Components) throws { machines = try components.targets(keys) }
}
