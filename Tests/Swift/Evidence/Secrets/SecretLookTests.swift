import Foundation
import Testing

@testable import Evidence

/// What is removed although nobody has told its value, and what has to stay so that a user finds a cause.
struct SecretLookTests {
    /// The keys are put together here, so that no scanner of a forge takes them for real ones.
    @Test(arguments: [
        ("ghp_", 36, "an access token"), ("github_pat_", 82, "an access token"),
        ("glpat-", 20, "an access token"),
        ("AKIA", 16, "an AWS key"), ("AGE-SECRET-KEY-1", 58, "an age key"), ("hvs.", 24, "a Vault token"),
        ("K10\(String(repeating: "a", count: 64))::server:", 32, "a k3s token"),
        ("eyJhbGciOiJIUzI1NiJ9.eyJzdWIiOiIxIn0.", 43, "a JSON web token"),
    ])
    func `a well-known form is removed`(beginning: String, length: Int, what: String) {
        let key = beginning + String(repeating: "Q", count: length)
        #expect(Redactor.none.redact("it is \(key), too") == "it is [redacted:\(what)], too")
    }

    @Test func `a URL keeps its user and its host`() {
        #expect(
            Redactor.none.redact("postgres://app:hunter@db/shop")
                == "postgres://app:[redacted:a password in a URL]@db/shop")
    }

    @Test(arguments: [
        #"FATAL:  password authentication failed for user "app""#, "token: sha256:0123456789abcdef",
        "https://<token>@host/path", "image: hashicorp/vault-secrets-operator:0.4.3",
    ])
    func `an error, a name, a digest and a reference stay`(text: String) {
        #expect(Redactor.none.redact(text) == text)
    }

    @Test func `a huge value does not end the search`() {
        let text = "hvs." + String(repeating: "a", count: 1 << 20) + "\npostgres://app:hunter@db"
        let cleaned = Redactor.none.redact(text)
        #expect(cleaned.utf8.count < 100 && !cleaned.contains("hunter"))
    }

    @Test func `a message that is shortened keeps no part of a secret`() throws {
        let secret = "Zq8-known-only-to-this-test"
        try KnownSecrets.add(["cut": secret])
        for offset in 0...40 {
            let text =
                String(repeating: "x", count: offset) + secret + String(repeating: "y", count: 40 - offset)
            let cuts = [text.shortened(to: 30), text.cleanPrefix(30), text.cleanSuffix(30)]
            #expect(!cuts.contains { $0.contains("Zq8") || $0.contains("test") }, "\(cuts)")
        }
    }
}
