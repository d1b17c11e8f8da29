import Boundary
import Foundation
import wall_trial

/// One run of `wall-trial` for all tests: every attempt without the wall, with it, and with one control missing.
actor HostileTrial {
    /// The output of each attempt's program, by the coupling's name.
    struct Outcomes: Sendable {
        var withoutWall: [String: String]
        var withWall: [String: String]
        var without: [WallRule: [String: String]]
    }

    static let shared = HostileTrial()
    private var running: Task<Outcomes, any Error>?

    func outcomes() async throws -> Outcomes {
        let task = running ?? Task { try await Self.run() }
        running = task
        return try await task.value
    }

    private static func run() async throws -> Outcomes {
        let rules = WallRule.allCases
        let request = TrialRequest(
            walls: [Set(rules), []] + rules.map { [$0] },
            attempts: Coupling.all.map { Attempt(id: $0.name, means: $0.means) })
        // Gives the arena a session keyring that holds a key of prod.
        let session =
            Tools.keys
            + "call(control, 1, None); call(add, b\"user\", b\"prod\", b\"this-is-prod\", 12, -3)\n"
        let arena =
            ["/usr/bin/python3", "-I", "-c", session + "os.execv(sys.argv[1], sys.argv[1:])"] + [
                "/usr/bin/unshare", "--user", "--map-root-user", "--net", "--mount", "--ipc", "--uts",
                "--pid",
                "--fork", "--kill-child", "--mount-proc", "--", program,
            ]
        let result = try await HostCommand.run(
            arena, input: Array(JSONEncoder().encode(request)), deadline: .seconds(3600),
            outputLimit: 64 << 20)
        guard result.succeeded else {
            throw BoundaryError.notStarted(command: "wall-trial", reason: result.errorText)
        }
        let reply = try JSONDecoder().decode(TrialReply.self, from: Data(result.stdout))
        return Outcomes(
            withoutWall: reply[0], withWall: reply[1],
            without: Dictionary(uniqueKeysWithValues: zip(rules, reply.dropFirst(2))))
    }

    /// The built program, which is in the same folder as the test bundle.
    private static var program: String {
        let bundle = URL(filePath: Bundle.main.executablePath ?? CommandLine.arguments[0])
        return bundle.deletingLastPathComponent().appending(path: "wall-trial").path
    }
}
