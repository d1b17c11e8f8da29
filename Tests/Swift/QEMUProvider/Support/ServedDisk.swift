import Boundary
import Machines
import TestSupport
import Testing

@testable import QEMUProvider

/// A real overlay behind a real disk server, as a machine has them, without the machine.
struct ServedDisk {
    /// The overlay on the host: a disk of one mebibyte in a file of three.
    let overlay: SharedPath
    /// Its folder in the namespace.
    static let inside = "/sandbox"
    let namespace: Namespace
    private let server: NamespaceProcess

    private static let disk =
        "driver=qcow2,file.driver=nbd,file.server.type=unix,file.server.path=\(inside)/disk.sock"

    /// Calls `body` with a served disk, and removes it afterwards.
    static func with(_ body: (ServedDisk) async throws -> Void) async throws {
        let scratch = try Scratch()
        let namespace = try await Namespace.open(
            NamespaceLayout(
                id: "s-test", mounts: [Mount(source: scratch.path, target: inside, writable: true)],
                startup: "ip link set lo up", statusFolder: scratch("status")))
        do {
            let made = try await namespace.run(
                [
                    "sh", "-ec",
                    "cd \(inside); qemu-img create -q -f qcow2 disk.qcow2 1M; truncate -s 3M disk.qcow2",
                ], deadline: .seconds(30))
            #expect(made.succeeded, "\(made.lastWords)")
            let server = try await namespace.serveDisk(
                "disk.qcow2", in: inside, hostSocket: scratch("disk.sock"), log: scratch("log"))
            try await body(
                ServedDisk(
                    overlay: SharedPath(scratch("disk.qcow2")), namespace: namespace, server: server))
        } catch {
            await namespace.close()
            throw error
        }
        await namespace.close()
    }

    /// Runs `qemu-io` commands on the disk as a guest would, without the flush that it makes at its end.
    func act(_ commands: String...) async throws {
        _ = try await namespace.run(
            ["qemu-io", "-t", "none", "--image-opts", Self.disk] + commands.flatMap { ["-c", $0] }
                + ["-c", "sigraise 9"], deadline: .seconds(30))
    }

    /// Kills the disk server, so that what is in its cache is lost as in a power cut.
    func cutPower() async { await server.kill() }
}
