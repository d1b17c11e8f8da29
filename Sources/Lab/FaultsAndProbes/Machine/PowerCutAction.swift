import DrillManifest
package import Machines
package import Provisioning
import StrictYAML

/// `machine.power-cut`: machines lose their power, all at the same moment.
package struct PowerCutAction: Action, Component {
    static let keys = ["target", "loseUnflushed", "clockBehind"]

    private let machines: [String]
    /// Whether the disks must be shown to have lost what was not flushed.
    private let losesUnflushed: Bool
    /// How far behind the clocks are at the next boot, as without a battery.
    private let clockLag: Duration?

    init(_ keys: YAMLMapping, _ components: Components) throws {
        machines = try components.targets(keys)
        losesUnflushed = try keys["loseUnflushed"]?.bool() ?? false
        clockLag = try keys["clockBehind"]?.duration()
    }

    package var summary: String {
        "power cut" + (losesUnflushed ? ", unflushed writes lost" : "")
            + (clockLag == nil ? "" : ", clocks behind")
    }

    package var target: String { machines.joined(separator: ", ") }

    package var needs: Set<Capability> {
        Set((losesUnflushed ? [.volatileDisk] : []) + (clockLag == nil ? [] : [.ownClock]))
    }

    /// The probe that confirms the power cut in a case that has no `confirm` of its own.
    package var usualConfirmation: ConfirmProbe {
        ConfirmProbe(probe: MachineUnreachable(machines: machines), within: .seconds(60), readsHistory: false)
    }

    package func prepare(in testbed: Testbed) async throws {
        try await testbed.sandbox.everyMachine(machines) { machine in
            if losesUnflushed { try await machine.layOutSentinel() }
            if let clockLag { try await machine.loseTime(clockLag) }
        }
    }

    package func perform(in testbed: Testbed) async throws {
        try await testbed.sandbox.everyMachine(machines) { try await $0.cutPower() }
    }

    /// Reads each disk: a cut that lost nothing would prove nothing.
    package func traces(in testbed: Testbed) async throws -> String? {
        guard losesUnflushed else { return nil }
        var seen: [String] = []
        for name in machines {
            let reading = try await testbed.sandbox.machine(name).readSentinel()
            seen.append("\(name): \(reading)")
            guard reading.isOfAPowerCut else {
                throw DrillError("the power cut did not affect the disk as expected", lastSeen: seen.last)
            }
        }
        return seen.joined(separator: "; ")
    }
}
