import Boundary
import Foundation
import Ledger
import TestSupport
import Testing

/// Vault and an HTTP API, each with the faults that a checker of acknowledged writes must see.
@Suite(.slow) struct HTTPClientTests {
    enum Store: CaseIterable {
        case vault, http

        var token: String { self == .vault ? "v-token" : "a-token" }

        func client(at addresses: [String]) -> StoreClientPlan.Client {
            switch self {
            case .vault: .vault(nodes: addresses, mount: "secret", path: "lab/drill")
            case .http: .http(url: addresses[0] + "/uploads")
            }
        }
    }

    /// Nothing listens on port 9 of the loopback address.
    private static let nowhere = "http://127.0.0.1:9"

    /// Runs `body` against a server of its own.
    func withServer(
        _ store: Store, timeout: Int = 20_000, after others: [String] = [],
        _ body: (Case, _ fault: @escaping @Sendable (String) throws -> Void) async throws -> Void
    ) async throws {
        var stores = try Case()
        defer { stores.remove() }
        try await stores.makeCertificate()
        let (server, port) = try await stores.serve("stores.py")
        defer { server.kill() }
        let address = "https://127.0.0.1:\(port)"
        try stores.use(store.client(at: others + [address]), secret: store.token, timeout: timeout)
        let folder = stores
        try await body(stores) { try folder.write($0, to: "fault") }
    }

    static let stores = Store.allCases

    @Test(arguments: stores) func whatIsAcknowledgedIsReadBack(_ store: Store) async throws {
        try await withServer(store) { stores, _ in
            try await stores.write { $0.acknowledged.count >= 10 }
            let account = try await stores.account()
            #expect(account.judgement.isSound == true, "\(account)")
            #expect(account.judgement.acknowledged >= 10)
            #expect(account.judgement.unknown == 0)
        }
    }

    @Test(arguments: stores) func anAcknowledgementThatIsDroppedIsUnknownAndRecovered(
        _ store: Store
    ) async throws {
        try await withServer(store) { stores, fault in
            try fault("drop")
            try await stores.write { $0.writes.count { $0.outcome == .unknown && $0.answered != nil } >= 3 }
            try fault("")
            let account = try await stores.account()
            #expect(account.judgement.isSound == true, "\(account)")
            #expect(account.judgement.recovered.count >= 3)
            #expect(account.judgement.acknowledged == 0)
        }
    }

    /// libcurl sends a request again by itself when a kept connection ends without an answer.
    ///
    /// Vault would show the second request as a second version.
    @Test func aWriteIsNotSentAgainWhenAKeptConnectionDropsItsAcknowledgement() async throws {
        try await withServer(.vault) { stores, fault in
            try await stores.write { history in
                if history.acknowledged.count >= 2 { try? fault("drop") }
                return history.writes.count { $0.outcome == .unknown && $0.answered != nil } >= 3
            }
            try fault("")
            let account = try await stores.account()
            #expect(account.judgement.duplicated.isEmpty)
            #expect(account.judgement.isSound == true, "\(account)")
            #expect(account.judgement.recovered.count >= 3)
        }
    }

    @Test(arguments: stores) func aStoreThatAcknowledgesWithoutWritingLoses(_ store: Store) async throws {
        try await withServer(store) { stores, fault in
            try await stores.write { $0.acknowledged.count >= 2 }
            let before = try #require(try stores.journal.stores["one"]).history.writes.count
            try fault("lie")
            var more = stores
            more.first = before + 1
            try await more.write { $0.acknowledged.count >= before + 3 }
            let account = try await stores.account()
            #expect(account.judgement.isSound == false)
            #expect(account.judgement.lost.starts(with: [before + 1, before + 2, before + 3]))
        }
    }

    @Test(arguments: stores) func aSlowStoreIsUnknown(_ store: Store) async throws {
        try await withServer(store, timeout: 1000) { stores, fault in
            try fault("slow")
            // On a busy host some TLS handshakes time out, which counts as refused. These writes got further.
            try await stores.write { $0.writes.count { $0.answered != nil && $0.outcome == .unknown } >= 2 }
            let account = try await stores.account()
            #expect(account.judgement.recovered.count >= 2)
            #expect(account.judgement.isSound == true, "\(account)")
        }
    }

    @Test(arguments: stores) func anErrorThatMayComeTooLateIsUnknown(_ store: Store) async throws {
        try await withServer(store) { stores, fault in
            try fault("error")
            try await stores.write { $0.writes.count { $0.answered != nil } >= 2 }
            let account = try await stores.account()
            #expect(account.judgement.refused == 0)
            #expect(account.judgement.recovered.count >= 2)
        }
    }

    /// A standby also redirects when its leader went away before answering, so the write may have been done.
    @Test func aRedirectOfVaultsMayComeTooLate() async throws {
        try await withServer(.vault) { stores, fault in
            try fault("send")
            try await stores.write { $0.writes.count { $0.answered != nil } >= 2 }
            let account = try await stores.account()
            #expect(account.judgement.refused == 0)
            #expect(account.judgement.isSound == true, "\(account)")
        }
    }

    @Test(arguments: stores)
    func oneBadAnswerDoesNotEndAReadingThatTookLong(_ store: Store) async throws {
        try await withServer(store) { stores, fault in
            var stores = stores
            stores.clients[0].readTimeout = 6000
            try await stores.write { $0.acknowledged.count >= 20 }
            try fault("stumble")
            let account = try await stores.account()
            #expect(account.judgement.isSound == true, "\(account)")
        }
    }

    @Test(arguments: stores) func anotherContentIsCorrupted(_ store: Store) async throws {
        try await withServer(store) { stores, fault in
            try fault("spoil")
            try await stores.write { $0.acknowledged.count >= 2 }
            #expect(try await stores.account().judgement.corrupted.starts(with: [1, 2]))
        }
    }

    @Test func whatIsWrittenTwiceIsDuplicated() async throws {
        try await withServer(.vault) { stores, fault in
            try fault("twice")
            try await stores.write { $0.acknowledged.count >= 2 }
            #expect(try await stores.account().judgement.duplicated.starts(with: [1, 2]))
        }
    }

    @Test func aSealedVaultRefuses() async throws {
        try await withServer(.vault) { stores, fault in
            try fault("sealed")
            try await stores.write { $0.writes.count { $0.outcome == .refused } >= 2 }
            let account = try await stores.account()
            #expect(account.judgement.unknown == 0)
            #expect(account.judgement.isSound == true)
        }
    }

    /// Vault may lose its leader at any moment, and on a busy host it may have none for 15 s.
    @Test func vaultIsReadOnceItHasALeaderAgain() async throws {
        try await withServer(.vault) { stores, fault in
            try await stores.write { $0.acknowledged.count >= 2 }
            try fault("leaderless")
            async let account = stores.account()
            let asked = stores.folder + "/asked"
            try await eventually("it asks for a leader a second time", within: .seconds(60)) {
                try String(contentsOfFile: asked, encoding: .utf8).count >= 2 ? true : nil
            }
            try fault("")
            #expect(try await account.judgement.isSound == true)
        }
    }

    @Test func vaultMovesToTheNextNodeWhenOneRefuses() async throws {
        try await withServer(.vault, after: [Self.nowhere]) { stores, _ in
            try await stores.write { $0.acknowledged.count >= 5 }
            let account = try await stores.account()
            #expect(account.judgement.refused == 1)
            #expect(account.judgement.isSound == true)
        }
    }

    @Test(arguments: stores) func aStoreThatIsNotThereRefusesAndCannotBeRead(_ store: Store) async throws {
        var stores = try Case()
        defer { stores.remove() }
        try stores.use(store.client(at: [Self.nowhere]), secret: store.token, readTimeout: 3000)
        try await stores.write { $0.writes.count { $0.outcome == .refused } >= 2 }
        let account = try await stores.account()
        #expect(account.judgement.unknown == 0)
        #expect(account.judgement.isSound == nil)
        #expect(account.complaint?.contains("not read back: ") == true)
    }
}
