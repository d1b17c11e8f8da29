import Machines
import Provisioning
import StrictYAML

/// `dns.down`: drops all DNS queries of a machine, its containers and its pods, whichever server they ask.
struct DNSDown: PacketDrop {
    static let keys = ["target", "ends"]

    private let machines: [String]
    let ending: FaultEnding?

    init(_ keys: YAMLMapping, _ components: Components) throws {
        machines = try components.targets(keys)
        ending = try FaultEnding(keys)
    }

    var summary: String { "DNS down" }
    var target: String { machines.joined(separator: ", ") }

    /// Queries that come in from other machines are still answered.
    func rules(in sandbox: Sandbox) -> [String: [String]] {
        let rules = ["OUTPUT", "PREROUTING ! -i eth0"].flatMap { chain in
            ["udp", "tcp"].map { "\(chain) -p \($0) --dport 53" }
        }
        return machines.reduce(into: [:]) { $0[$1] = rules }
    }

    /// Prints `reply` unless a connection to the machine's own port 53 times out; a refusal counts as a reply.
    private static let knock =
        #"timeout "$0" bash -c ': </dev/tcp/127.0.0.1/53' 2>/dev/null; [ $? = 124 ] || echo reply"#

    var confirmations: [ConfirmProbe] {
        machines.map { machine in
            .own("port 53 from \(machine)") { testbed in
                let command = ["bash", "-c", Self.knock, "\(2 * testbed.slowdown)"]
                guard try await testbed.answer(of: command, on: machine).isEmpty else {
                    throw NotYet("\(machine) gets a reply from port 53")
                }
                return "\(machine) gets no reply from port 53"
            }
        }
    }
}
