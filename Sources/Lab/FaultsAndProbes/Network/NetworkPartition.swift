import Machines
import Provisioning
import StrictYAML

/// `network.partition`: no packet of some machines arrives at some others, and all go on talking to the rest.
struct NetworkPartition: PacketDrop {
    static let keys = ["from", "to", "oneWay", "ends"]

    private let senders: [String]
    private let receivers: [String]
    private let isOneWay: Bool
    let ending: FaultEnding?

    init(_ keys: YAMLMapping, _ components: Components) throws {
        senders = try components.targets(keys, key: "from")
        receivers = try components.targets(keys, key: "to").filter { [senders] in !senders.contains($0) }
        guard !receivers.isEmpty else {
            throw try keys.require("to").error("name a machine that is not in `from`")
        }
        isOneWay = try keys["oneWay"]?.bool() ?? false
        ending = try FaultEnding(keys)
    }

    var summary: String {
        "\(isOneWay ? "one-way " : "")partition from \(senders.joined(separator: ", "))"
    }
    var target: String { receivers.joined(separator: ", ") }

    private var pairs: [(from: String, to: String)] {
        senders.flatMap { from in receivers.map { (from, $0) } }
    }

    /// The sender is known by its Ethernet address, so that the packets of its pods and containers are dropped too.
    func rules(in sandbox: Sandbox) throws -> [String: [String]] {
        try (pairs + (isOneWay ? [] : pairs.map { (from: $0.to, to: $0.from) })).reduce(into: [:]) {
            rules, pair in
            let sender = try sandbox.machine(pair.from).spec.hardwareAddress
            rules[pair.to, default: []].append("PREROUTING -i eth0 -m mac --mac-source \(sender)")
        }
    }

    var confirmations: [ConfirmProbe] {
        pairs.map { from, to in
            .own("pings from \(from) to \(to)") { testbed in
                let address = try testbed.sandbox.machine(to).spec.address
                guard try await testbed.lostPings(of: 20, from: from, to: address) == 20 else {
                    throw NotYet("\(to) answers \(from)")
                }
                return "\(to) answers no ping of \(from)"
            }
        }
    }
}
