import Boundary
import Foundation

#if canImport(Glibc)
    import Glibc
#else
    import Darwin
#endif

/// The stage of the hostile suite: a host of its own, with prod on the other end of its only cable.
///
/// Nothing of it outlives the namespaces, and nothing that is done in it can leave them: the cable's other end is
/// held by a process of the arena.
enum Arena {
    /// The operator's file that commands inherit as an open descriptor when the wall lacks the rule `descriptors`.
    static let leaked = "/root/.vault-token"
    /// The socket at which the harness reaches a server of the sandbox.
    static let forward = "/run/forward.sock"

    /// Builds the arena's host around the calling process.
    ///
    /// - Throws: when the process is not pid 1 in a network with loopback alone, or the stage could not be set.
    static func enter() async throws {
        let interfaces = try FileManager.default.contentsOfDirectory(atPath: "/sys/class/net")
        let others = try String(contentsOfFile: "/proc/net/dev", encoding: .utf8)
            .split(separator: "\n").dropFirst(2).filter { !$0.contains(" lo:") && !$0.hasPrefix("lo:") }
        // Somebody may start this by hand, and it must never run on a network that leads anywhere.
        guard getpid() == 1, others.isEmpty else {
            throw ArenaError("not alone: pid \(getpid()), interfaces \(interfaces) \(others)")
        }
        takeTerminal()
        let keyless = HostFiles.built("keyless")
        let program = FileManager.default.contents(atPath: keyless)
        try await run("root", World.root)
        chdir("/")
        try World.python.write(toFile: "/run/world.py", atomically: true, encoding: .utf8)
        try await run("network", World.network)
        try await run("host", World.host)
        // The arena's home folders are empty. If the checkout is below one, `keyless` is missing and is put back here.
        if !FileManager.default.fileExists(atPath: keyless) {
            let folder = URL(filePath: keyless).deletingLastPathComponent().path
            try FileManager.default.createDirectory(atPath: folder, withIntermediateDirectories: true)
            guard
                FileManager.default.createFile(
                    atPath: keyless, contents: program, attributes: [.posixPermissions: 0o755])
            else { throw ArenaError("cannot write \(keyless)") }
        }
        for (name, value) in World.variables { setenv(name, value, 1) }
    }

    private static func run(_ part: String, _ script: String) async throws {
        let result = try await HostCommand.run(
            ["/bin/sh", "-eu", "-c", script], deadline: .seconds(60))
        guard result.succeeded else { throw ArenaError("\(part): \(result.errorText)") }
    }

    /// Gives the process a controlling terminal of its own, as a person's shell has.
    private static func takeTerminal() {
        setsid()
        var (near, far): (Int32, Int32) = (-1, -1)
        guard openpty(&near, &far, nil, nil, nil) == 0 else { return }
        _ = ioctl(far, UInt(TIOCSCTTY), 0)
    }
}

/// Why the stage could not be set.
struct ArenaError: Error, CustomStringConvertible {
    let description: String

    init(_ description: String) { self.description = "the arena: " + description }
}
