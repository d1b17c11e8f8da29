import DrillManifest
import Machines
import Provisioning
import StrictYAML

/// A fault of the machines' network, which is made inside them and so is the same on every provider.
protocol NetworkFault: Action, Component {
    /// How it ends if its cause is out of the runbook's reach; nil if the runbook undoes it.
    var ending: FaultEnding? { get }

    /// Removes the fault; like ``Action/perform(in:)``, this changes nothing if it is done again.
    func undo(in testbed: Testbed) async throws
}

/// How a lasting fault ends: the value of the manifest's key `ends`.
enum FaultEnding: Sendable, Equatable {
    /// By a manual step that `does: bring-back`.
    case manual
    /// By itself, this long after it was injected.
    case after(Duration)

    init?(_ keys: YAMLMapping) throws {
        guard let node = keys["ends"] else { return nil }
        if (try? node.string()) == "manual" {
            self = .manual
        } else if let time = try? node.duration() {
            self = .after(time)
        } else {
            throw node.error("expected `manual`, or a duration such as 30s")
        }
    }
}

/// A network fault that consists of rules in the iptables table `raw`, which sees a packet before any other table.
protocol PacketDrop: NetworkFault {
    /// What is dropped, by machine: a chain and its matches.
    func rules(in sandbox: Sandbox) throws -> [String: [String]]
}

extension PacketDrop {
    func perform(in testbed: Testbed) async throws {
        try await eachRule(#"raw -C $rule 2>/dev/null || raw -I $rule"#, in: testbed)
    }

    func undo(in testbed: Testbed) async throws {
        try await eachRule(#"! raw -C $rule 2>/dev/null || raw -D $rule"#, in: testbed)
    }

    private func eachRule(_ line: String, in testbed: Testbed) async throws {
        let script = #"raw() { iptables --wait --table raw "$@" -j DROP; }; for rule; do \#(line); done"#
        let rules = try rules(in: testbed.sandbox)
        try await testbed.sandbox.everyMachine(Array(rules.keys)) { machine in
            try await testbed.output(
                of: ["sh", "-ec", script, "sh"] + rules[machine.name, default: []], on: machine.name)
        }
    }
}

extension Testbed {
    /// How many pings from a machine get no answer.
    ///
    /// - Parameter address: The address to ping; by default the operator's side, which has no firewall.
    func lostPings(
        of count: Int, from machine: String, to address: String = "\(LabPlan.subnet).254",
        options: [String] = []
    ) async throws -> Int {
        let ping =
            ["ping", "-nq", "-c", "\(count)", "-i", "0.002", "-W", "\(slowdown)"] + options + [address]
        let output = try await run(ping, on: machine, timeout: .seconds(60))
        guard let received = output.stdout.firstMatch(of: /(\d+) received/).flatMap({ Int($0.1) }) else {
            throw NotYet(noAnswer: output.lastLine)
        }
        return count - received
    }
}
