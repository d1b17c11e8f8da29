import Machines
import Provisioning
import StrictYAML

/// `network.mtu`: a machine's interface takes only smaller packets than its peers' do.
struct NetworkMTU: NetworkFault {
    static let keys = ["target", "mtu", "ends"]

    /// The MTU of the sandbox's network.
    private static let usual = 1500
    /// The headers of IP and ICMP, which `ping -s` does not count.
    private static let headers = 28

    private let machines: [String]
    private let mtu: Int
    let ending: FaultEnding?

    init(_ keys: YAMLMapping, _ components: Components) throws {
        machines = try components.targets(keys)
        mtu = try keys.require("mtu").int(in: 576...Self.usual - 1)
        ending = try FaultEnding(keys)
    }

    var summary: String { "MTU of \(mtu)" }
    var target: String { machines.joined(separator: ", ") }

    func perform(in testbed: Testbed) async throws { try await set(mtu, in: testbed) }
    func undo(in testbed: Testbed) async throws { try await set(Self.usual, in: testbed) }

    private func set(_ mtu: Int, in testbed: Testbed) async throws {
        try await testbed.sandbox.everyMachine(machines) {
            try await testbed.output(of: ["ip", "link", "set", "dev", "eth0", "mtu", "\(mtu)"], on: $0.name)
        }
    }

    var confirmations: [ConfirmProbe] {
        machines.map { machine in
            .own("big pings from \(machine)") { testbed in
                let whole = ["-M", "do", "-s", "\(mtu + 1 - Self.headers)"]
                guard try await testbed.lostPings(of: 20, from: machine, options: whole) == 20 else {
                    throw NotYet("\(machine) sends packets of \(mtu + 1) bytes")
                }
                return "\(machine) cannot send a packet of \(mtu + 1) bytes"
            }
        }
    }
}
