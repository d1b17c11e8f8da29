import Foundation
import Testing

@testable import Evidence

/// Each line of the chain has exactly one valid form, and a broken signature is reported.
@Suite struct ChainEntryTests {
    @Test func `is read in its one form alone`() throws {
        let key = SigningKey()
        // The last character in the base64 of four bytes has unused bits, which one of the altered lines below sets.
        let envelope = try Envelope(Data("abcd".utf8), signedBy: key)
        let line = String(decoding: envelope.line, as: UTF8.self)
        #expect(Envelope(line: envelope.line) == envelope)
        let others = [
            line + " ", " " + line, line + "}", String(line.dropLast()), "", "{}",
            line.replacing(":[", with: ": ["), line.replacing(#"","payloadType"#, with: #"", "payloadType"#),
            line.replacing("vnd.in-toto+json", with: #"vnd.in-toto\u002bjson"#),
            line.replacing("application/", with: #"application\/"#),
            line.replacing("YWJjZA==", with: "YWJjZB=="), line.replacing("YWJjZA==", with: "YWJjZA"),
            line.replacing("YWJjZA==", with: "YWJj\nZA=="), line.replacing("}]}", with: "},]}"),
            line.replacing("keyid", with: "keyID"), line.replacing("]}", with: #"],"more":1}"#),
        ]
        for other in others {
            #expect(other != line && Envelope(line: Data(other.utf8)) == nil, "\(other)")
        }
    }

    /// Changes the two lines of a signed case, its beginning and its end, and returns what is found wrong then.
    private func problems(_ change: (SampleTrail, inout [Envelope]) throws -> Void) async throws -> [String] {
        try await withScratch { folder in
            let trail = SampleTrail(in: folder, key: SigningKey())
            try trail.pass("one", in: trail.open())
            var envelopes = try trail.lines().map { try #require(Envelope(line: Data($0.utf8))) }
            try change(trail, &envelopes)
            try trail.write(envelopes.map { String(decoding: $0.line, as: UTF8.self) })
            return try ChainReading(contentsOf: trail.chain).problems.map(\.description)
        }
    }

    private static let broken =
        "this line has a signature that does not match its statement: one of them was changed"

    @Test func `an end whose signature does not hold speaks for nobody`() async throws {
        #expect(
            try await problems { _, envelopes in
                envelopes[1].signatures[0].sig[0] ^= 1
            } == ["chain.jsonl:2: \(Self.broken)"])
        let both = try await problems { _, envelopes in
            envelopes[0].signatures[0].sig[0] ^= 1
            // A forger can make the end name the changed beginning, but cannot sign it without the key.
            envelopes[1] = try Self.end(envelopes[1], of: envelopes[0], signedBy: nil)
            envelopes[1].signatures = envelopes[0].signatures
        }
        #expect(both == ["chain.jsonl:1: \(Self.broken)", "chain.jsonl:2: \(Self.broken)"])
    }

    @Test func `an end speaks for no beginning that claims another key`() async throws {
        let other = SigningKey().publicKey.id
        let problems = try await problems { trail, envelopes in
            envelopes[0].signatures[0].keyid = other
            envelopes[1] = try Self.end(envelopes[1], of: envelopes[0], signedBy: trail.key)
        }
        #expect(problems == ["chain.jsonl:1: \(Self.broken)"])
    }

    @Test func `an end speaks for its own beginning alone`() async throws {
        let problems = try await problems { trail, envelopes in
            let honest = envelopes[0]
            envelopes[0].signatures[0].sig[0] ^= 1
            var statement = try EvidenceJSON.decoder.decode(Statement.self, from: envelopes[1].payload)
            statement.predicate.recoveryDrill.link.previous = envelopes[0].line.sha256
            #expect(statement.predicate.recoveryDrill.link.begun?.sha256 == honest.line.sha256)
            envelopes[1] = try Envelope(EvidenceJSON.line.encode(statement), signedBy: trail.key)
        }
        #expect(problems == ["chain.jsonl:1: \(Self.broken)"])
    }

    /// A case's end, rewritten so that it follows and names another beginning.
    private static func end(
        _ end: Envelope, of beginning: Envelope, signedBy key: SigningKey?
    ) throws -> Envelope {
        var statement = try EvidenceJSON.decoder.decode(Statement.self, from: end.payload)
        let sha256 = beginning.line.sha256
        statement.predicate.recoveryDrill.link.previous = sha256
        statement.predicate.recoveryDrill.link.begun?.sha256 = sha256
        return try Envelope(EvidenceJSON.line.encode(statement), signedBy: key)
    }
}
