import Foundation
import Ledger
import Testing

/// A store that is two scripts over a folder of files.
@Suite struct ScriptClientTests {
    private func written(by put: String = #"cat >"records/$1""#) async throws -> Case {
        var one = try Case()
        one.clients = [
            StoreClientPlan(
                name: "queue",
                client: .commands(write: ". ./put.sh", readAll: ". ./list.sh", folder: one.folder),
                interval: 10, timeout: 20_000, readTimeout: 20_000)
        ]
        try one.write("mkdir -p records\n\(put)\n", to: "put.sh")
        try one.write(
            #"echo 'a warning' >&2; cd records; for n in *; do printf '%s\t%s\n' "$n" "$(<"$n")"; done"#,
            to: "list.sh")
        try await one.write { $0.writes.count >= 4 }
        return one
    }

    @Test func findsWhatIsGoneChangedOrInvented() async throws {
        let one = try await written()
        defer { one.remove() }
        #expect(try await one.account().complaint == nil)

        try FileManager.default.removeItem(atPath: one.folder + "/records/1")
        try one.write("other bytes", to: "records/2")
        try one.write("nobody sent this", to: "records/9999")
        #expect(try await one.account().complaint == "queue: lost: 1; corrupted: 2; invented: 9999")
    }

    @Test func aWriteWhoseScriptFailedMayBeThere() async throws {
        let one = try await written(by: #"cat >"records/$1"; [ "$1" != 2 ]"#)
        defer { one.remove() }
        let account = try await one.account()
        #expect(account.judgement.unknown == 1 && account.complaint == nil)
    }
}
