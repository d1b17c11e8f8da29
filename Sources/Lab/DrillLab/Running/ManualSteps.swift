import Basics
package import Machines
package import Operator

/// Simulates the steps that a person does at the machines, such as switching one on.
package struct ManualSteps: Sendable {
    private let sandbox: Sandbox
    private let introduce: @Sendable (any Machine) async throws -> Void
    /// Ends the faults that only a person can fix, such as a bad cable, and returns their descriptions.
    package var repair: @Sendable () async -> [String] = { [] }

    /// The longest time that a machine may take to answer after it is switched on.
    ///
    /// The limit is generous, because an emulated machine on a busy host may take minutes. The drill's budget,
    /// and not this limit, decides whether the recovery was fast enough.
    private static let bootTimeout = Duration.seconds(300)

    /// Prepares the manual steps of a sandbox.
    ///
    /// - Parameter introduce: Sets up SSH keys, so that the operator can log in to a blank machine that replaces an old one.
    package init(in sandbox: Sandbox, introduce: @escaping @Sendable (any Machine) async throws -> Void) {
        self.sandbox = sandbox
        self.introduce = introduce
    }

    /// Does a manual step at the machines, and reports what the person saw and did.
    package func perform(_ step: ManualAction) async throws -> ManualActionReport {
        switch step {
        case .bringBack: try await bringBack()
        case .powerCycle: try await powerCycle()
        case .replace: try await forMachinesThatAreOff("put a blank machine in the place of", replace)
        case .fetchDisk, .takeDiskBack, .tellBox:
            throw DrillError(
                "`\(step.rawValue)` needs an off-site box, which no lab has", next: "remove this `does`")
        }
    }

    /// Switches a machine on, and waits until it has booted.
    @Sendable package func switchOn(_ machine: String) async throws {
        try await sandbox.machine(machine).powerOn(deadline: Self.bootTimeout)
    }

    /// Replaces a machine with a blank one that the operator can log in to.
    @Sendable package func replace(_ machine: String) async throws {
        let machine = try sandbox.machine(machine)
        try await machine.replace(deadline: Self.bootTimeout)
        try await introduce(machine)
    }

    private func bringBack() async throws -> ManualActionReport {
        let hanging = try await machines(where: { try await $0.isHanging })
        var report = try await forMachinesThatAreOff("switched on", switchOn)
        try await plugInLooseCables(addingTo: &report)
        let repairedFaults = await repair()
        for fault in repairedFaults { report.add(saw: fault, did: "repaired that") }
        for name in hanging {
            try await switchOffAndOn(name)
            report.add(saw: "\(name)'s screen stands still", did: "switched \(name) off and on")
        }
        return report
    }

    private func plugInLooseCables(addingTo report: inout ManualActionReport) async throws {
        let unplugged = try await machines(where: { await !$0.isPluggedIn })
        guard !unplugged.isEmpty else { return }
        for name in unplugged { try await sandbox.machine(name).plugIn() }
        let names = unplugged.joined(separator: ", ")
        report.add(saw: "\(names) without a cable", did: "plugged in \(names)")
    }

    /// Switches off and on each machine whose disk is constantly busy; a person sees that its disk light stays on.
    private func powerCycle() async throws -> ManualActionReport {
        let busy = try await machines(where: { await $0.isDiskBusy })
        for name in busy { try await switchOffAndOn(name) }
        let lights = sandbox.machines.keys.sorted().map { name in
            "\(name)'s disk light \(busy.contains(name) ? "stays on" : "blinks")"
        }
        return ManualActionReport(
            saw: lights.joined(separator: "; "),
            did: busy.isEmpty ? "nothing" : "switched \(busy.joined(separator: ", ")) off and on")
    }

    private func switchOffAndOn(_ machine: String) async throws {
        try await sandbox.machine(machine).cutPower()
        try await switchOn(machine)
    }

    /// Acts on all machines that are off, at the same time.
    private func forMachinesThatAreOff(
        _ reportedVerb: String, _ act: @escaping @Sendable (String) async throws -> Void
    ) async throws -> ManualActionReport {
        let machinesOff = try await machines(where: { await !$0.isOn })
        let powerStates = sandbox.machines.keys.sorted().map { name in
            "\(name) \(machinesOff.contains(name) ? "off" : "on")"
        }
        try await sandbox.everyMachine(machinesOff) { machine in try await act(machine.name) }
        return ManualActionReport(
            saw: powerStates.joined(separator: "; "),
            did: machinesOff.isEmpty ? "nothing" : "\(reportedVerb) \(machinesOff.joined(separator: ", "))")
    }

    private func machines(where condition: (any Machine) async throws -> Bool) async throws -> [String] {
        var names: [String] = []
        for machine in sandbox.machines.values where try await condition(machine) {
            names.append(machine.name)
        }
        return names.sorted()
    }
}
