import Foundation
import Ledger
import Testing

/// Errors before the first write are recorded in the journal, as ordinary lines of it.
@Suite struct UsageTests {
    @Test func whatIsMissingIsANote() async throws {
        var stores = try Case()
        defer { stores.remove() }
        try stores.use(.http(url: "http://127.0.0.1:9"), secret: "")
        try FileManager.default.removeItem(atPath: stores.folder + "/secret")
        #expect(await (try stores.start("write")).exit() == 78)
        let note =
            "\(stores.folder)/secret, the secret of store one, cannot be read; the plays must create it"
        #expect(try stores.journal.notes == [note])
    }

    @Test func aWrongModeIsUsage() async throws {
        let stores = try Case()
        defer { stores.remove() }
        #expect(await (try stores.start("fling")).exit() == 64)
        #expect(try stores.journal.notes == ["usage: ledger-client write|read --plan FILE"])
    }

    @Test func everyWriteIsJournalledBeforeItIsSentAndSecretsNever() async throws {
        var stores = try Case()
        defer { stores.remove() }
        try stores.use(
            .vault(nodes: ["http://127.0.0.1:9"], mount: "secret", path: "drill"), secret: "v-token")
        try await stores.write { $0.writes.count >= 3 }
        let text = try String(contentsOfFile: stores.journalPath, encoding: .utf8)
        let events = try text.split(separator: "\n").map {
            try JSONDecoder().decode(LedgerLine.self, from: Data($0.utf8)).event
        }
        #expect(events.starts(with: [.began, .sent, .refused, .sent, .refused]))
        #expect(events.last == .refused, "the write in hand is finished")
        #expect(!text.contains("v-token"))
    }
}
