import Boundary
import Foundation
import Machines

/// Saves a machine's state and disk for a checkpoint, and loads the state again.
extension QEMUMachine {
    /// Loads the devices' state and lets the guest run on; its memory is already mapped from the frozen file.
    func load(_ state: String, with control: QMPClient) async throws {
        try await migrate(
            "migrate-incoming", "cat \(state)", with: control, until: "\(name) has loaded its saved state",
            within: .seconds(60), every: .milliseconds(10),
            failing: "QEMU could not load \(state): the checkpoint does not fit this QEMU or is damaged")
        _ = try await control.execute("cont", deadline: Self.answer)
    }

    /// Stops the guest's processors, so that no machine of a checkpoint is ahead of another.
    func stopProcessors() async throws {
        _ = try await running().execute("stop", deadline: Self.answer)
    }

    /// Writes the devices' state of a paused machine and ends it; its disk's cache is flushed on the way.
    func save(state: String) async throws {
        let control = try running()
        try await migrate(
            "migrate", "cat > \(state)", with: control, until: "\(name) is saved",
            within: .seconds(120), every: .milliseconds(20),
            failing: "QEMU could not save its state to \(state)")
        try await end(control)
    }

    /// Streams the devices' state through a shell command, and waits until that is done.
    ///
    /// Memory that has a file of its own is left out of the stream (`x-ignore-shared`).
    private func migrate(
        _ command: String, _ program: String, with control: QMPClient, until what: String,
        within deadline: Duration, every pause: Duration, failing: String
    ) async throws {
        let capability: JSON = ["capability": "x-ignore-shared", "state": true]
        _ = try await control.execute(
            "migrate-set-capabilities", ["capabilities": [capability]], deadline: Self.answer)
        _ = try await control.execute(
            command, ["uri": .string("exec:\(program)")], deadline: Self.answer)
        let process = process
        try await eventually(what, within: deadline, every: pause) {
            // QEMU ends if it cannot load a state.
            if let exit = process?.exit {
                throw Hopeless("\(failing); QEMU ended with \(exit): \(process?.lastWords ?? "")")
            }
            let status =
                try await control.execute("query-migrate", deadline: Self.answer)["status"].string ?? "none"
            if status == "failed" { throw Hopeless(failing) }
            return status == "completed" ? () : nil
        }
    }

    /// Moves the disk of a machine that has ended into the folder of the frozen lab.
    nonisolated func freezeDisk(into frozen: String) async throws {
        // The file was made long so that the disk could grow. A frozen disk does not grow, so the hole at its end is
        // cut off: a move to another file system would copy it too.
        try dropTrailingHole(overlay)
        do {
            try overlay.move(to: SharedPath("\(frozen)/\(name).qcow2"))
        } catch BoundaryError.notShared(_, _, code: EXDEV) {
            let moved = try await site.namespace.run(
                ["mv", "-T", "\(inside)/\(Self.overlay)", "/frozen/\(name).qcow2"], deadline: .seconds(600))
            guard moved.succeeded else {
                throw MachineError(
                    "\(name): its frozen disk could not be moved to \(frozen)",
                    lastSeen: "\(moved.lastWords) \(Disk.freeMB(at: frozen) ?? 0) MB are free",
                    next: "free some space there (\(Disk.makeRoom)), "
                        + "or set DRILL_CACHE to a larger disk")
            }
        }
    }
}
