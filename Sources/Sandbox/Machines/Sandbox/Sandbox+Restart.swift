extension Sandbox {
    /// The names of the machines that are on and do not hang, sorted.
    package func runningMachines() async throws -> [String] {
        try await askEveryMachine { try await $0.isOn ? !$0.isHanging : false }.filter(\.value).keys.sorted()
    }

    /// Shuts machines down, boots them together, and runs `awaken`; like a restore, the boot waits for its turn.
    ///
    /// - Parameter slowdown: The factor by which deadlines are stretched.
    package func restart(_ names: [String], slowdown: Int, awaken: () async throws -> Void) async throws {
        try await everyMachine(names) { try await $0.switchOff(within: .seconds(30) * slowdown) }
        let turn = provider.capabilities.contains(.ownKernel) ? nil : try await BootTurn.take(in: .open())
        defer { turn?.release() }
        try await everyMachine(names) { try await $0.powerOn(deadline: .seconds(120) * slowdown) }
        try await awaken()
    }
}
