import Foundation
import Testing

/// `drillctl runbook check` on a runbook with every mistake that it knows, in a checkout made for it.
@Suite struct RunbookCheckTests {
    static let good = """
        # Recovery

        ## Vault is sealed

        1. [AGENT] See which nodes are sealed; exits 2 while sealed.

           ```sh
           vault status -address=https://pi1:8200
           ```

        2. [HUMAN] Unseal each sealed node.

           ```sh
           vault operator unseal -address=https://pi1:8200
           ```

        """

    static let bad = """

        ## The node is gone

        - [AGENT] Look at it.

          ```sh
          ssh 192.168.1.202 uptime
          ssh <lost-node> date
          ssh pi1 "sudo kubectl get nodes"; echo "docker is no command here"
          # k3s is neither
          ```

        - [HUMAN] Insert a blank machine.

        ## The database is dropped

        ```sh
        psql -c 'select 1'

        """

    static let map = """
        | profile | section | drill | cases | change classes | recovery budget | loss budget | section SHA256 \
        | last verdict | date | recovery |
        |---|---|---|---|---|---|---|---|---|---|---|
        | cluster | Vault is sealed | VaultSeal | seal | vault | 10 min | 0 writes | | | | |

        """

    static let human = """
        - item: "[HUMAN] Unseal each sealed node."
          minutes: 2
          answers:
            - prompt: "Unseal Key (will be hidden):"
              type: [share-1, share-2, share-3]
        """

    /// A program in a checkout of its own with this runbook at `runbook.md`.
    private func program(runbook: String) throws -> Program {
        var program = try Program()
        try program.workThere(with: [
            "Fixtures/cluster/profile.yml": Program.smallManifest + """
                tools: [{conda: vault=1.20.4, for: [operator], programs: [vault]}]
                operator: {manualSteps: human.yml}
                """,
            "Fixtures/cluster/human.yml": Self.human, "RECOVERY_MAP.md": Self.map, "runbook.md": runbook,
        ])
        return program
    }

    @Test("Every section drillable: 0")
    func drillable() async throws {
        let program = try program(runbook: Self.good)
        let ended = try await program.run(["runbook", "check", "runbook.md"])
        #expect(ended.exit == 0 && ended.err.isEmpty)
        try expectGolden(ended.out, "runbook-check-good")
    }

    @Test("Each mistake is named by its line: 1")
    func findings() async throws {
        let program = try program(runbook: Self.good + Self.bad)
        let ended = try await program.run(["runbook", "check", "runbook.md"])
        #expect(ended.exit == 1 && ended.err.isEmpty)
        try expectGolden(ended.out, "runbook-check-bad")
    }

    /// A folder that is no checkout, with a runbook, its map and its settings.
    private func outside(settings: String) throws -> Program {
        var program = try Program()
        program.folder = program.ownCheckout
        try program.write([
            "MAP.md": Self.map, "settings.yml": "runbook: {path: wild.md, \(settings)}",
            "wild.md":
                "# 1. Vault is Sealed\n\n```sh\n$ ssh pi@192.168.1.201\n$ id <user>\nuid=0\n$ exit\n$ date\n```\n",
        ])
        return program
    }

    @Test("Outside a checkout, --json has each step with its machine")
    func json() async throws {
        let program = try outside(settings: "reading: wide, hosts: {192.168.1.201: pi1}, values: {user: pi}")
        let ended = try await program.run([
            "runbook", "check", "--manifest", "settings.yml", "--map", "MAP.md", "--json",
        ])
        #expect(ended.exit == 0 && ended.err.isEmpty)
        try expectGolden(ended.out, "runbook-check-json")
    }

    @Test("--suggest prints the settings to fill in: 1")
    func suggest() async throws {
        let ended = try await outside(settings: "reading: wide").run([
            "runbook", "check", "settings.yml", "--suggest",
        ])
        #expect(ended.exit == 1 && ended.err.isEmpty)
        try expectGolden(ended.out, "runbook-check-suggest")
    }

    @Test("A map that cannot be read is no finding: 2")
    func noMap() async throws {
        let program = try program(runbook: Self.good)
        let ended = try await program.run(["runbook", "check", "runbook.md", "--map", "none.md"])
        #expect(ended.exit == 2 && ended.out.isEmpty)
        try expectGolden(ended.err, "runbook-check-no-map")
    }
}
