import Machines
import Provisioning
import StrictYAML

/// An action that does one thing to each of its machines, to all at the same time.
protocol MachineAction: Action, Component {
    var machines: [String] { get }

    init(machines: [String])
    func act(on machine: any Machine) async throws
}

extension MachineAction {
    static var keys: [String] { ["target"] }
    package var target: String { machines.joined(separator: ", ") }

    init(_ keys: YAMLMapping, _ components: Components) throws {
        self.init(machines: try components.targets(keys))
    }

    package func perform(in testbed: Testbed) async throws {
        try await testbed.sandbox.everyMachine(machines) { try await act(on: $0) }
    }
}

/// `machine.restart`: an orderly shutdown and a boot, as after an update.
struct RestartAction: MachineAction {
    let machines: [String]
    var summary: String { "restart" }

    func act(on machine: any Machine) async throws { try await machine.restart(deadline: .seconds(600)) }
}

/// `machine.unplug`: the machine keeps running, but nobody can reach it.
struct UnplugAction: MachineAction {
    let machines: [String]
    var summary: String { "network cable pulled" }

    func act(on machine: any Machine) async throws { try await machine.unplug() }
}

/// `machine.hang`: nothing in the machine runs any more, and only cutting its power helps.
struct HangAction: MachineAction {
    let machines: [String]
    var summary: String { "hang" }

    func act(on machine: any Machine) async throws { try await machine.hang() }
}

/// `machine.destroy`: the machine and its disk are gone for good.
package struct DestroyAction: MachineAction {
    package let machines: [String]
    package var summary: String { "machine destroyed" }

    func act(on machine: any Machine) async throws { try await machine.destroy() }
}
