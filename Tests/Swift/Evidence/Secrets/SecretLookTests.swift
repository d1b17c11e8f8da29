import Foundation
import Testing

@testable import Evidence

/// What is removed although nobody has told its value, and what has to stay so that a user finds a cause.
struct SecretLookTests {
    /// Each secret has `hunter` or `Zq8`.
    @Test(arguments: [
        "DB_PASSWORD=hunter",
        "xxxxDB_PASSWORD=hunter-of-a-file next",
        "export API_TOKEN='hunter two' && run",
        "AWS_SECRET_ACCESS_KEY=/Zq8+aaaaaaaaaaaaaaaaaaaa",
        "DB_PASSWORD_OLD=hunter",
        "SECRET_KEY_BASE=Zq8aaaa",
        "APP_KEY=base64:Zq8aaaa=",
        "MYSQL_PWD=hunter",
        #"SMTP_PASS="hunter""#,
        "password = hunter",
        "password: hunter",
        "  adminPassword: correct hunter battery",
        "  - token: hunter # old",
        "client_secret: hunter-two",
        #"{"user":"app","password":"hunter two","x":1}"#,
        #"{\"password\": \"hunter\"}"#,
        "{'api_key': 'hunter'}",
        #""Env":["DB_PASSWORD=hunter","PATH=/bin"]"#,
        #""stdout": "A=1\nDB_PASSWORD=hunter\nB=2""#,
        "- name: DB_PASSWORD\n  value: hunter",
        #"{"name":"DB_PASSWORD","value":"hunter"}"#,
        "Generated password: Zq8-abcd (keep it)",
        "Root Token: Zq8abcd",
        "mysql --password=hunter -h db",
        "k3s agent --token Zq8abcd --server x",
        "password    hunter",
        "secret_id             Zq8-4f3a",
        "ALTER ROLE app PASSWORD 'hunter';",
        "<password>hunter</password>",
        "'dbpassword' => 'hunter',",
        "https://x/api?access_token=hunter&a=1",
        "Host=db;Password=hunter;User=a",
        "DB_\u{1B}[01;31m\u{1B}[KPASSWORD\u{1B}[m\u{1B}[K=hunter",
        "\u{1B}[1;34m\"password\"\u{1B}[0m\u{1B}[1;39m: \u{1B}[0m\u{1B}[0;32m\"hunter\"\u{1B}[0m",
        "its last output: `password: hunter`",
        "secret: token: Zq8abcd",
        "SECRET=hunter-two",
        "secretName=web,password=hunter",
        #"PASSWORD=ab"hunter"#,
        "PASSWORD=(Zq8)x",
        "private_key: -----BEGIN RSA PRIVATE KEY-----\nZq8\n-----END RSA PRIVATE KEY-----",
        "  tls.key: LS0tLS1CRUdJTiZq8",
        "PrivateKey = Zq8aaaa=",
        "password: hunter\nuser: app",
    ])
    func `a value behind a secret's name is removed`(text: String) {
        let cleaned = Redactor.none.redact(text)
        #expect(!cleaned.contains("hunter") && !cleaned.contains("Zq8"), "\(cleaned)")
        #expect(Redactor.none.redact(cleaned) == cleaned)
    }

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
        #"FATAL:  password authentication failed for user "app""#,
        "ERROR 1045 (28000): Access denied for user 'app'@'db' (using password: YES)",
        #"Error from server (NotFound): secrets "db-login" not found"#,
        #"Error: secret "db-login" not found"#,
        "secret/db-login created",
        "secretName: db-login",
        "    existingSecret: postgres",
        #"msg="sync failed" secret="shop/db-login""#,
        "secret: db-login",
        "failed to get secret: connection refused",
        "invalid token: expired",
        "error reading password: EOF",
        #"failed to fetch oauth token: Post "https://auth.docker.io/token": dial tcp: i/o timeout"#,
        "failed to renew token: x509: certificate signed by unknown authority",
        "Password: su: Authentication failure",
        "cat: /run/secrets/db_password: Permission denied",
        "ls: cannot access '/safe/token': No such file or directory",
        "image: hashicorp/vault-secrets-operator:0.4.3",
        "external-secrets: OutOfSync",
        "db-secret: OutOfSync",
        "checksum/secret: 0123456789abcdef",
        "token: sha256:0123456789abcdef",
        "password:  1024 bytes",
        "db-password   Opaque   1      5d",
        "token_policies       default",
        "token_duration       768h",
        "password_encryption = scram-sha-256",
        "PasswordAuthentication no",
        "POSTGRES_PASSWORD_FILE=/run/secrets/db",
        "PWD=/home/Ann",
        "automountServiceAccountToken: false",
        #"TOKEN=$(cat /safe/token); PGPASSWORD="$word" psql --password --host db"#,
        #"password: "{{ vault_password }}""#,
        "DB_PASSWORD= DB_HOST=localhost",
        "DB_PASSWORD:  <set to the key 'password' in secret 'db'>  Optional: false",
        "password = (sensitive value)",
        #""secret":{"secretName":"web"}"#,
        "grep '^PASSWORD=' .env | cut -d= -f2 'abcd'",
        #"read -p "Token: " token && echo "done""#,
        "https://<token>@host/path",
        "password: stand-in",
        "Drill / expired token: RECOVERY.md:6 Log in again",
        "token : ok=3 changed=0",
        "--- PASS: TestLogin/1",
        "use --token instead",
        "SSH_PUBLIC_KEY=ssh-ed25519",
    ])
    func `an error, a name, a digest and a reference stay`(text: String) {
        #expect(Redactor.none.redact(text) == text)
    }

    @Test(arguments: ["token=", "hvs.", #""token": ""#])
    func `a huge value does not end the search`(beginning: String) {
        let text = beginning + String(repeating: "a", count: 1 << 20) + "\nDB_PASSWORD=hunter"
        let cleaned = Redactor.none.redact(text)
        #expect(cleaned.utf8.count < 100 && !cleaned.contains("hunter"))
    }

    @Test func `a case that is killed has no secret in its journal`() throws {
        let scratch = try Scratch()
        defer { withExtendedLifetime(scratch) {} }
        let run = try EvidenceStore(root: scratch.folder).openRun(RunRecord())
        let journal = try run.beginCase(.sample(), redactor: .none).journal
        try journal.record(.note(.init("DB_PASSWORD=hunter hvs." + String(repeating: "a", count: 24))))
        #expect(
            try text(of: journal.url).contains(
                "DB_PASSWORD=[redacted:a secret value] [redacted:a Vault token]"))
    }

    @Test func `names that read like secrets change no verdict, and are no finding`() throws {
        let scratch = try Scratch()
        defer { withExtendedLifetime(scratch) {} }
        let verdict = Verdict.sample(case: "token=expired")
        let one = try EvidenceStore(root: scratch.folder).openRun(RunRecord()).beginCase(
            verdict, redactor: .none)
        try one.journal.record(.whole(.init(seen: ["password": "accepted"], seconds: 1)))
        try one.keep(record: ["secret": "0123456789abcdef"])
        let written = try one.finish(verdict)
        #expect(written.case == "token=expired" && written.result == verdict.result)
        #expect(try SecretScan(knowing: .none).findings(at: scratch.folder).findings == [])
    }

    @Test(arguments: [("journal.jsonl", 1), ("verdict.json", 0), ("trace.txt", 1)])
    func `the last search finds a value that an older release has written`(file: String, line: Int) {
        #expect(
            SecretScan(knowing: .none).findings(in: #"{"stdout":"A=1\nDB_PASSWORD=hunter"}"#, of: file)
                == [SecretFinding(file: file, line: line, what: "what looks like a secret value")])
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
