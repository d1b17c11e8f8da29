import Boundary
import Foundation
import Machines

/// Faults and repairs from outside the machine: its power, its network cable, its clock, and its replacement.
extension QEMUMachine {
    var isOn: Bool { process.map { $0.exit == nil } ?? false }

    /// Whether something outside this type killed it.
    ///
    /// The methods of this type forget `process` when they end QEMU, so a recorded death by a signal has another cause.
    /// A machine whose disk server has ended counts as killed too.
    var wasKilled: Bool { (process?.exit ?? 0) > 128 || process != nil && disk?.exit != nil }

    func pause() async throws -> Int {
        process?.freeze()
        return try await unflushedWrites().count
    }

    func resume() { process?.goOn() }

    func cutPower(keepingSome seed: UInt64?) async throws {
        // The machine is off already. If its QEMU ended by itself, its disk server may still be running.
        guard isOn else { return await forgetDead() }
        if marks != nil || seed != nil { process?.freeze() }
        let unflushed = seed == nil ? nil : try await unflushedWrites()
        if var marks {
            try await marks.writeUnflushed()
            self.marks = marks
        }
        async let machine: Void? = process?.kill()
        async let cache: Void? = disk?.kill()
        _ = await (machine, cache)
        forget()
        guard let seed else { return }
        try unflushed?.scatter(seed: seed, onto: overlay)
        scattered = unflushed
    }

    /// Ends the disk server that is left when QEMU has ended by itself.
    private func forgetDead() async {
        await disk?.kill()
        forget()
    }

    private func unflushedWrites() async throws -> ScatteredWrites {
        try await ScatteredWrites(overlay: overlay, inside: inside, namespace: site.namespace)
    }

    func hang() async throws { try await stopProcessors() }

    var isHanging: Bool {
        get async throws {
            guard isOn else { return false }
            return try await running().execute("query-status", deadline: Self.answer)["running"].bool == false
        }
    }

    func unplug() async throws { try await setLink(up: false) }
    func plugIn() async throws { try await setLink(up: true) }

    private func setLink(up: Bool) async throws {
        _ = try await running().execute(
            "set_link", ["name": .string(QEMUCommand.lan), "up": .bool(up)], deadline: Self.answer)
        isPluggedIn = up
    }

    func destroy() async throws {
        try await cutPower()
        try overlay.remove()
    }

    func replace(deadline: Duration) async throws {
        try await destroy()
        clockLag = nil
        isPluggedIn = true
        try await makeDisk(on: QEMURuntime.blankDisk)
        try await powerOn(deadline: deadline)
    }

    func powerOn(deadline: Duration) async throws {
        guard !isOn else {
            throw MachineError(
                "\(spec.name) is on already", lastSeen: "its light", next: "switch it off first")
        }
        guard try overlay.exists() else {
            throw MachineError(
                "\(spec.name) does not start", lastSeen: MachineError.noDisk,
                next: "replace it with a new machine")
        }
        await forgetDead()
        marks = nil
        scattered = nil
        try await start(memory: .fresh)
        // A new QEMU starts with the cable plugged in, so a cable that was out is pulled again.
        if !isPluggedIn { try await setLink(up: false) }
        try await awaitAgent(deadline: deadline)
        guard let clockLag else { return try await setClock(offset: .zero) }
        try await seeStale(atLeast: min(clockLag / 2, .seconds(24 * 3600)))
    }

    /// Checks that the clock is behind by at least `lag`.
    ///
    /// The caller asks for a day at most, since systemd never lets the clock be earlier than its own build date.
    private func seeStale(atLeast lag: Duration) async throws {
        let said = try await run(["date", "+%s"], input: nil, deadline: .seconds(30)).stdout
        let behind = Double(said.trimmingCharacters(in: .whitespacesAndNewlines)).map {
            Date().timeIntervalSince1970 - $0
        }
        guard let behind, Duration.seconds(behind) >= lag else {
            throw MachineError(
                "\(spec.name): its clock should be stale, but is not",
                lastSeen: "seconds since 1970: \(said)")
        }
    }

    func loseTime(_ lag: Duration) { clockLag = lag }

    func shutDown(deadline: Duration) async throws {
        let control = try running()
        try await agentInUse().shutDown()
        guard let process else { return }
        try await eventually("\(spec.name) has shut down", within: deadline) {
            process.exit == nil ? nil : ()
        }
        try await end(control)
    }
}
