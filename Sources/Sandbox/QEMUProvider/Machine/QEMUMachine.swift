import Boundary
import Foundation
import Machines

/// A machine that is a QEMU process and its disk server.
actor QEMUMachine: Machine {
    nonisolated let spec: MachineSpec
    let site: Site
    private let accelerator: Accelerator
    private(set) var process: NamespaceProcess?
    private(set) var disk: NamespaceProcess?
    /// Whether its disk was made slow or stuck, until its power ends.
    var isDiskBusy = false
    private var control: QMPClient?
    private var agent: GuestAgent?
    var isPluggedIn = true
    /// The marks that show afterwards whether its next power cut was a real one.
    var marks: DiskMarks?
    /// The unflushed writes at the last power cut, if that cut had a seed and so kept some of them.
    var scattered: ScatteredWrites?
    /// How far its clock is behind after a boot; nil if it is set to the host's time.
    var clockLag: Duration?

    /// The name of the machine's disk file.
    static let overlay = "overlay.qcow2"
    /// How much longer the file is than the disk in it, in mebibytes: room for qcow2's tables and a mark at the end.
    static let spareMB = 256
    /// How long QEMU may take to answer a command; it answers at once unless the host is in trouble.
    static let answer = Duration.seconds(20)

    init(spec: MachineSpec, site: Site, accelerator: Accelerator) {
        self.spec = spec
        self.site = site
        self.accelerator = accelerator
    }

    nonisolated var folder: String { "\(site.shared)/\(spec.name)" }
    nonisolated var overlay: SharedPath { SharedPath("\(folder)/\(Self.overlay)") }
    nonisolated var inside: String { "/sandbox/\(spec.name)" }

    /// Makes the machine's disk: an overlay on `base`, whose file extension names its format.
    ///
    /// The file gets its full length at once, since an NBD export cannot grow.
    func makeDisk(on base: String) async throws {
        let made = try await site.namespace.run(
            [
                "sh", "-ec",
                """
                cd \(inside)
                qemu-img create -q -u -f qcow2 -b \(base) -F \(URL(filePath: base).pathExtension) \(Self.overlay) \(site.plan.diskMB)M
                truncate -s \(site.plan.diskMB + Self.spareMB)M \(Self.overlay)
                """,
            ], deadline: .seconds(60))
        guard made.succeeded else {
            throw MachineError(
                "\(spec.name): cannot make its disk at \(overlay)", lastSeen: made.lastWords,
                next: "free some space there, or name another folder in DRILL_RUNS")
        }
    }

    /// Starts the disk server and QEMU; with frozen memory, loads it and lets the guest go on.
    func start(memory: QEMUCommand.Memory, state: String? = nil) async throws {
        disk = try await Stages.measure(.disk) {
            try await site.namespace.serveDisk(
                Self.overlay, in: inside, hostSocket: "\(folder)/disk.sock",
                log: site.log("\(spec.name)-disk"))
        }
        try SharedPath("\(folder)/qmp.sock").remove()
        let command = QEMUCommand(
            spec: spec, architecture: .host, accelerator: accelerator, memory: memory,
            folder: inside, tap: spec.name, clockLag: clockLag)
        let control = try await Stages.measure(.qemu) {
            let process = try await site.namespace.start(
                command.arguments, log: site.log("\(spec.name)-qemu"))
            self.process = process
            return try await connect(to: process)
        }
        self.control = control
        if let state { try await Stages.measure(.memory) { try await load(state, with: control) } }
        agent = try await GuestAgent.connect(
            socket: "\(folder)/agent.sock", machine: spec.name, deadline: .seconds(20))
    }

    /// Connects to a QEMU that is starting; if it ends instead, the error quotes its last words.
    private func connect(to process: NamespaceProcess) async throws -> QMPClient {
        let name = spec.name
        let socket = "\(folder)/qmp.sock"
        do {
            return try await withThrowingTaskGroup(of: QMPClient.self) { group in
                group.addTask {
                    try await QMPClient.connect(socket: socket, machine: name, deadline: Self.answer)
                }
                group.addTask {
                    _ = await process.waitForExit()
                    // The wait also returns when the task is cancelled, as it is once the connection is made.
                    try Task.checkCancellation()
                    throw Hopeless("QEMU has ended")
                }
                defer { group.cancelAll() }
                guard let control = try await group.next() else { throw CancellationError() }
                return control
            }
        } catch {
            try Task.checkCancellation()
            guard let exit = await Self.exit(of: process) else { throw error }
            throw MachineError(
                "\(name): QEMU ended with \(exit) before it could be reached",
                lastSeen: process.lastWords)
        }
    }

    /// QEMU's exit status, or nil if it still runs; it waits a second, since the socket closes before the exit is seen.
    private static func exit(of process: NamespaceProcess) async -> Int32? {
        try? await eventually("QEMU ends", within: .seconds(1)) { process.exit }
    }

    /// Ends QEMU and then its disk server cleanly, so that no cached write is lost.
    func end(_ control: QMPClient) async throws {
        _ = try? await control.execute("quit", deadline: Self.answer)
        if let process {
            // Killing it here could lose writes that a cache entry needs, so the bring-up fails instead.
            try await eventually("\(spec.name)'s QEMU ends", within: .seconds(120)) { process.exit }
        }
        await disk?.terminate(grace: .seconds(20))
        forget()
    }

    /// Waits until the guest's agent answers after a boot or a restore.
    func awaitAgent(deadline: Duration) async throws {
        let agent = try agentInUse()
        do {
            try await Stages.measure(.agent) { try await agent.sync(deadline: deadline) }
        } catch let error as ControlError where error.kind == .timedOut {
            // The console's log is deleted with the sandbox, so its last words go into the error.
            let console = LastWords.of(self.console)
            throw ControlError(
                kind: .timedOut, peer: error.peer, operation: error.operation, elapsed: error.elapsed,
                detail: "\(error.detail); last output of its console: \(console ?? "nothing")")
        } catch let error as ControlError where error.kind == .connectionLost {
            guard let process, let exit = await Self.exit(of: process) else { throw error }
            throw MachineError(
                "\(name): QEMU ended with \(exit) while it booted", lastSeen: process.lastWords)
        }
    }

    var console: String { (try? SharedPath("\(folder)/serial.log").text()) ?? "" }

    func run(_ command: [String], input: String?, deadline: Duration) async throws -> GuestCommandResult {
        try await agentInUse().run(command, input: input, deadline: deadline)
    }

    func running() throws -> QMPClient {
        guard let control else { throw MachineError.isOff(spec.name) }
        return control
    }

    func agentInUse() throws -> GuestAgent {
        guard let agent else { throw MachineError.isOff(spec.name) }
        return agent
    }

    func forget() {
        control?.close()
        agent?.close()
        process = nil
        disk = nil
        control = nil
        agent = nil
        isDiskBusy = false
    }
}
