import Foundation
import Machines
import Testing

/// A user's repository with a lab of containers, and a `drillctl` that works in it.
///
/// Its sandboxes are its own. The cache is the user's, so that the image is built once, also for the tutorial.
struct SmallProject {
    var program: Program
    private let cache: String

    /// - Parameters:
    ///   - manifest: The keys of `profile.yml` but `schema`, `root`, `production`, `runbook` and `stores`.
    ///   - section: The commands of the runbook's one section, which the drill `Stop` follows.
    init(manifest: String, section: String = "true", files: [String: String]) async throws {
        program = try Program()
        cache = try Cache.standard().root
        program.folder = program.ownCheckout
        program.environment = ProcessInfo.processInfo.environment.filter { $0.key.hasSuffix("_proxy") }
        program.environment["DRILL_CACHE"] = cache
        try program.write(files)
        try program.write([
            // No checkpoint of an earlier run of the tests may stand in for the plays.
            "nonce": program.scratch,
            "RECOVERY.md": "# Recovery\n\n## It is down\n\n```sh\n\(section)\n```\n",
            "RECOVERY_MAP.md": """
            | profile | section | drill | cases | change classes | recovery budget | loss budget | section sha256 | last verdict | date | recovery |
            |---|---|---|---|---|---|---|---|---|---|---|
            | small | It is down | Stop | stopped | ansible | 15 min | 0 writes | - | - | - | - |

            """,
            "drills/small/parity.yml": """
            components:
              - component: machines
                prod: servers
                kind: substitution
                here: {name: containers, version: bookworm, observe: '. /etc/os-release; echo "$VERSION_CODENAME"'}
                reason: a test
                cannotShow: [hardware]
            """,
            Self.manifest: """
            schema: 4
            root: ../..
            production: {networks: [198.51.100.0/24]}
            runbook: RECOVERY.md
            stores:
              disk:
                write: {on: web1, run: 'mkdir -p /srv/ledger; cd /srv/ledger; cat >.new; mv .new "$1"'}
                readAll: {on: web1, run: 'cd /srv/ledger; grep -H "" * | sed "s/:/\\t/"'}
            \(manifest)

            """,
        ])
        var git = program
        git.path = "/usr/bin/git"
        try #require(try await git.run(["init", "--quiet"]).exit == 0)
    }

    static let manifest = "drills/small/profile.yml"

    func run(_ arguments: String...) async throws -> Program.Ending { try await program.run(arguments) }

    /// Replaces a text in one of its files.
    func edit(_ file: String, _ old: String, to new: String) throws {
        let text = try String(contentsOfFile: "\(program.ownCheckout)/\(file)", encoding: .utf8)
        try #require(text.contains(old))
        try program.write([file: text.replacing(old, with: new)])
    }

    /// Runs `body`, and then ends the labs that it has left.
    func using(_ body: (SmallProject) async throws -> Void) async throws {
        var failure: (any Error)?
        do { try await body(self) } catch { failure = error }
        _ = try await run("down", "--all")
        if let failure { throw failure }
    }

    /// Takes the checkpoint of its files, which must be built, out of the user's cache.
    func removeCheckpoint() async throws {
        let printed = try await run("checkpoint").out
        let key = try #require(printed.firstMatch(of: /checkpoint +([0-9a-f]{16})/)).1
        for suffix in ["", ".lock"] { try await Disk.remove("\(cache)/checkpoint/\(key)\(suffix)") }
    }
}
