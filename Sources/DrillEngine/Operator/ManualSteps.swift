public import Machines
public import Operator

/// What a person can do at the machines themselves.
public struct ManualSteps: Sendable {
    private let sandbox: Sandbox
    private let introduce: @Sendable (any Machine) async throws -> Void
    /// Ends the faults that only a person can end, such as a bad cable, and names them.
    package var repair: @Sendable () async -> [String] = { [] }

    /// How long a machine may take from being switched on until it answers.
    ///
    /// An emulated machine on a busy host may take minutes. Whether the recovery was in time is for its budget to judge.
    private static let boot = Duration.seconds(300)

    /// Prepares the manual steps of a sandbox; `introduce` exchanges SSH keys with a blank machine.
    public init(in sandbox: Sandbox, introduce: @escaping @Sendable (any Machine) async throws -> Void) {
        self.sandbox = sandbox
        self.introduce = introduce
    }

    /// Does a step and reports what was seen and done; nil for a step that is not done at the machines.
    public func perform(_ step: ManualAction) async throws -> ManualActionReport? {
        switch step {
        case .bringBack: try await bringBack()
        case .powerCycle: try await powerCycle()
        case .replace: try await forDarkMachines("put a blank machine in the place of", replace)
        case .fetchDisk, .takeDiskBack, .tellBox: nil
        }
    }

    /// Switches a machine on, and waits until it has booted.
    @Sendable public func switchOn(_ machine: String) async throws {
        try await sandbox.machine(machine).powerOn(deadline: Self.boot)
    }

    /// Replaces a machine with a blank one that the operator can log in to.
    @Sendable public func replace(_ machine: String) async throws {
        let machine = try sandbox.machine(machine)
        try await machine.replace(deadline: Self.boot)
        try await introduce(machine)
    }

    /// Switches on the machines that are off, plugs in loose network cables, and power-cycles hanging machines.
    private func bringBack() async throws -> ManualActionReport {
        let hung = try await machines(where: { try await $0.isHanging })
        var report = try await forDarkMachines("switched on", switchOn)
        let loose = try await machines(where: { await !$0.isPluggedIn })
        for name in loose { try await sandbox.machine(name).plugIn() }
        if !loose.isEmpty {
            let names = loose.joined(separator: ", ")
            report.add(saw: "\(names) without a cable", did: "plugged in \(names)")
        }
        for fault in await repair() { report.add(saw: fault, did: "repaired that") }
        for name in hung {
            try await switchOffAndOn(name)
            report.add(saw: "\(name)'s screen stands still", did: "switched \(name) off and on")
        }
        return report
    }

    /// Power-cycles the machines whose disk light stays on.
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

    /// Checks each machine's light, and runs `act` for those that are off, all at the same time.
    private func forDarkMachines(
        _ deed: String, _ act: @escaping @Sendable (String) async throws -> Void
    ) async throws -> ManualActionReport {
        let dark = try await machines(where: { await !$0.isOn })
        let lights = sandbox.machines.keys.sorted().map { "\($0) \(dark.contains($0) ? "off" : "on")" }
        try await sandbox.everyMachine(dark) { try await act($0.name) }
        return ManualActionReport(
            saw: lights.joined(separator: "; "),
            did: dark.isEmpty ? "nothing" : "\(deed) \(dark.joined(separator: ", "))")
    }

    /// The names of the machines for which `seen` holds, sorted.
    private func machines(where seen: (any Machine) async throws -> Bool) async throws -> [String] {
        var names: [String] = []
        for machine in sandbox.machines.values where try await seen(machine) { names.append(machine.name) }
        return names.sorted()
    }
}
