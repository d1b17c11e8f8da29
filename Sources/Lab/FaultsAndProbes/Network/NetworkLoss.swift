import Machines
import Provisioning
import StrictYAML

/// `network.loss`: a share of the packets that arrive at a machine is dropped, at random.
struct NetworkLoss: PacketDrop {
    static let keys = ["target", "percent", "ends"]

    private let machines: [String]
    private let percent: Int
    let ending: FaultEnding?

    init(_ keys: YAMLMapping, _ components: Components) throws {
        machines = try components.targets(keys)
        percent = try keys.require("percent").int(in: 1...99)
        ending = try FaultEnding(keys)
    }

    var summary: String { "\(percent) % of the packets lost" }
    var target: String { machines.joined(separator: ", ") }

    func rules(in sandbox: Sandbox) -> [String: [String]] {
        let rule = "PREROUTING -i eth0 -m statistic --mode random --probability \(Double(percent) / 100)"
        return machines.reduce(into: [:]) { $0[$1] = [rule] }
    }

    /// Sends enough pings that 40 should be lost, and confirms the fault if at least 10 are.
    ///
    /// The fault loses fewer than 10 once in a hundred million tries, and a slow machine alone loses only its last few.
    var confirmations: [ConfirmProbe] {
        machines.map { machine in
            .own("pings from \(machine)") { testbed in
                let count = 4000 / percent
                let lost = try await testbed.lostPings(of: count, from: machine)
                let seen = "\(lost) of \(count) pings from \(machine) got no answer"
                guard lost >= 10 else { throw NotYet(seen) }
                return seen
            }
        }
    }
}
