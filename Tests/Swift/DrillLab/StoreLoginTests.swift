import Boundary
import Foundation
import TestSupport
import Testing

@testable import DrillLab
@testable import FaultsAndProbes
@testable import Provisioning

/// One-line stores against real servers that are set up as Bitnami's charts do, in a network of their own.
@Suite(.slow) struct StoreLoginTests {
    /// Starts a server, writes a record, deletes all data, and returns what was read before and after that.
    private func records(of store: MachineStore, after start: String) async throws -> String {
        let fixture = try ProfileFixture()
        defer { withExtendedLifetime(fixture) {} }
        let script = """
            cd "$0"; echo 'the password' >password
            kubectl() { while [ "$1" != -- ]; do shift; done; "${@:2}"; }
            { \(start); \(store.prepare); { \(store.write); } <<<first; } >&2
            \(store.readAll)
            { \(store.deletion); } >&2
            \(store.readAll) || true
            """
        // PostgreSQL does not run as root.
        let inside = #"ip link set lo up; exec unshare --map-user=1 bash -euo pipefail -c "$@""#
        let spaces = ["unshare", "--map-root-user", "--net", "--ipc", "--pid", "--fork", "--kill-child"]
        let ended = try await HostCommand.run(
            spaces + ["sh", "-ec", inside, "sh", script, fixture.folder.path, "1"], deadline: .seconds(120))
        return ended.succeeded ? ended.text : ended.errorText
    }

    @Test(arguments: ["REDIS", "VALKEY", "KEYDB"])
    func `a password in a file, and no FLUSHALL`(prefix: String) async throws {
        let start = """
            export \(prefix)_PASSWORD_FILE=password
            (exec -a redis-server redis-check-rdb --requirepass 'the password' --rename-command FLUSHALL '') &
            until redis-cli ping; do sleep 0.1; done
            """
        #expect(
            try await records(of: MachineStore(.redis, in: .pod("a/b"), [:]), after: start) == "1\tfirst\n")
    }

    @Test(arguments: [
        "POSTGRES_PASSWORD_FILE=password",
        "POSTGRES_USER=app POSTGRES_PASSWORD=other POSTGRES_POSTGRES_PASSWORD_FILE=password",
    ])
    func `PostgreSQL asks for a password on its socket`(variables: String) async throws {
        let start = """
            export \(variables) PGHOST=@socket PGDATA=data PATH=$(printf %s: /usr/lib/postgresql/*/bin)$PATH
            initdb --no-sync --auth=scram-sha-256 --username=postgres --pwfile=password
            pg_ctl start --options='-k @socket -c dynamic_shared_memory_type=mmap'
            """
        let store = MachineStore(.postgres, in: .pod("a/b"), ["database": "postgres"])
        #expect(try await records(of: store, after: start) == "1\tfirst\n")
    }
}
