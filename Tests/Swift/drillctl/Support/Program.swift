import Foundation
import Subprocess

#if canImport(System)
    import System
#else
    import SystemPackage
#endif

/// The built `drillctl`, or another program of this package, run as a person runs it.
struct Program {
    /// The exit status and the output of a run.
    struct Ending {
        var exit: Int32
        var out: String
        var err: String
    }

    /// A folder that is removed with the last copy of the program.
    private final class Scratch: Sendable {
        let path = "/tmp/ctl-\(String(UInt64.random(in: .min ... .max), radix: 36))"

        init() throws {
            try FileManager.default.createDirectory(
                atPath: path, withIntermediateDirectories: true, attributes: [.posixPermissions: 0o700])
        }

        deinit { try? FileManager.default.removeItem(atPath: path) }
    }

    private let own: Scratch
    /// A folder of its own for sandboxes, caches and evidence, so that nothing of this host is seen.
    var scratch: String { own.path }
    /// Variables that are added to a fixed environment.
    var environment: [String: String] = [:]
    /// The absolute path of a command that runs the program, and its options; empty to run the program directly.
    var wrapper: [String] = []
    /// The program itself.
    var path = Program.path(of: "drillctl")
    /// The working directory; nil for the checkout.
    var folder: String?

    init() throws { own = try Scratch() }

    /// Its own checkout, which exists once a file has been written into it.
    var ownCheckout: String { "\(scratch)/checkout" }

    /// Writes files into its own checkout, by their paths there.
    func write(_ files: [String: String]) throws {
        for (path, text) in files {
            let file = URL(filePath: "\(ownCheckout)/\(path)")
            try FileManager.default.createDirectory(
                at: file.deletingLastPathComponent(), withIntermediateDirectories: true)
            try Data(text.utf8).write(to: file, options: .atomic)
        }
    }

    /// Works in its own checkout from now on, with these files and a small profile `cluster`.
    mutating func workThere(with files: [String: String]) throws {
        try write([
            "Fixtures/cluster/profile.yml": Self.smallManifest,
            "Fixtures/cluster/CLUSTER_RECOVERY.md": RunbookCheckTests.good,
        ])
        try write(files)
        folder = ownCheckout
    }

    /// A lab that is never built, with the drill of `MapTests.row`.
    static let smallManifest = """
        schema: 4
        production: {networks: [192.168.1.200/29]}
        machines: {pi1: {}}
        probes: {vault: {run: "true"}}
        stores: {orders: {use: http, address: "http://pi1/orders"}}
        drills:
          VaultSeal:
            breaks: Vault is sealed
            cases:
        \(MapTests.seal.map { "      - {name: \($0), inject: {run: 'true'}, confirm: {use: vault.sealed}}" }.joined(separator: "\n"))

        """

    /// Hides all programs but bash, as on a host that is not set up.
    mutating func hideLabPrograms() throws {
        try FileManager.default.createSymbolicLink(
            atPath: "\(scratch)/bash", withDestinationPath: "/bin/bash")
        environment["PATH"] = scratch
    }

    static let checkout = URL(filePath: #filePath).deletingLastPathComponent()
        .deletingLastPathComponent().deletingLastPathComponent().deletingLastPathComponent()
        .deletingLastPathComponent().path

    /// A program beside the test bundle, in the products' folder.
    static func path(of name: String) -> String {
        let arguments = CommandLine.arguments.first ?? ""
        return URL(filePath: Bundle.main.executablePath ?? arguments).deletingLastPathComponent()
            .appending(path: name).path
    }

    func run(_ arguments: [String]) async throws -> Ending {
        var variables = [
            "PATH": "/usr/sbin:/usr/bin:/sbin:/bin", "HOME": scratch, "DRILL_RUNS": "\(scratch)/r",
            "DRILL_CACHE": "\(scratch)/cache", "DRILL_EVIDENCE": "\(scratch)/evidence", "COLUMNS": "80",
        ]
        // The real checkout may have a choice of `drillctl use`, which must not change what a test sees.
        if folder == nil, environment["DRILL_ROOT"] == nil { variables["DRILL_PROFILE"] = "cluster" }
        variables.merge(environment) { $1 }
        let command = wrapper + [path] + arguments
        let ended = try await Subprocess.run(
            .path(FilePath(command[0])), arguments: Arguments(Array(command.dropFirst())),
            environment: .custom(
                Dictionary(
                    uniqueKeysWithValues: variables.map { (.init(stringLiteral: $0.key), $0.value) })),
            workingDirectory: FilePath(folder ?? Self.checkout), output: .string(limit: 1 << 20),
            error: .string(limit: 1 << 20))
        let exit: Int32 =
            switch ended.terminationStatus {
            case .exited(let code): code
            case .signaled(let signal): 128 + signal
            }
        // The scratch folder's name differs from run to run. On a busy host, any command may say that it still works,
        // and a script may join the two outputs.
        func plain(_ text: String) -> String {
            text.replacing(scratch, with: "SCRATCH").replacing(
                /[\w-]+: still working … \d+ s so far\n/, with: "")
        }
        return Ending(exit: exit, out: plain(ended.standardOutput), err: plain(ended.standardError))
    }
}
