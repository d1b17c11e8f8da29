import Foundation
import Provisioning
import Testing

struct SecretStoreTests {
    @Test func findsSecretsByTheirForm() throws {
        let fixture = try ProfileFixture()
        let key = "-----BEGIN EC PRIVATE KEY-----\nMHcCAQEE\n-----END EC PRIVATE KEY-----"
        for (file, text) in [
            "passwords/db": "correct-horse\n", "user": "erp\n", "tls/ca.key": key,
            "ca.pem": "a-certificate-is-public",
            "keys.json": #"{"unseal_keys_b64": ["c2hhcmUtb25lLW9mLW9uZQ=="], "unseal_shares": 1}"#,
            "kubeconfig":
                "users:\n- name: the-administrator\n  user: {client-key-data: LS0tLS1CRUdJTiBFQw==}\n",
            "state": #"{"token_policies": ["a-policy-of-the-app"], "key_file": "/safe/tls/some.key"}"#,
        ] { try fixture.write(text, to: "safe/\(file)") }
        #expect(
            try SecretStore(folder: fixture.folder.path + "/safe").secrets() == [
                "passwords-db": "correct-horse", "tls-ca.key": key,
                "keys.json.unseal_keys_b64.0": "c2hhcmUtb25lLW9mLW9uZQ==",
                "kubeconfig.users.0.user.client-key-data": "LS0tLS1CRUdJTiBFQw==",
            ])
    }

    @Test(arguments: [
        (
            "vars.yml",
            "passwords: {postgres: s3cret-of-pg, user_name: the-administrator}\nhost: db.example.org\n"
        ),
        (
            ".env",
            "DB_HOST=db.example.org\nexport DB_PASS='s3cret-of-pg' # rotated\nKEY_FILE=/safe/some/key.pem\n"
        ),
        (".my.cnf", "[client]\nuser = the-administrator\npassword = s3cret-of-pg\n"),
        (".netrc", "machine git.example.org\nlogin the-administrator\npassword s3cret-of-pg\n"),
        (".pgpass", "db.example.org:5432:*:postgres:s3cret-of-pg\n*:*:*:test:postgres\n"),
        ("urls", "https://example.org/\npostgres://app:s3cret-of-pg@db/app\n"),
    ])
    func findsThePasswordInAFileOfSettings(file: String, text: String) throws {
        let fixture = try ProfileFixture()
        try fixture.write(text, to: "safe/\(file)")
        #expect(
            Set(try SecretStore(folder: fixture.folder.path + "/safe").secrets().values) == ["s3cret-of-pg"])
    }

    @Test func followsNoLink() throws {
        let fixture = try ProfileFixture()
        try fixture.write("the-host's-own-secret", to: "outside")
        try fixture.write("", to: "safe/empty")
        let safe = fixture.folder.path + "/safe"
        try FileManager.default.createSymbolicLink(atPath: safe + "/link", withDestinationPath: "../outside")
        #expect(throws: (any Error).self) { try SecretStore(folder: safe).secrets() }
        #expect(
            try SecretStore(folder: safe).problems().contains("\(safe)/link: is neither a file nor a folder"))
    }

    @Test(arguments: [
        ("", 0o755, "has mode 755; chmod 700 it"), ("/passwords", 0o710, "has mode 710; chmod 700 it"),
        ("/shares.json", 0o640, "has mode 640; chmod 600 it"),
        ("/ca.key", 0o604, "has mode 604; chmod 600 it"),
        ("/passwords/git", 0o700, "has mode 700; chmod 600 it"),
    ])
    func tellsWhatOthersCanRead(_ path: String, _ mode: Int, _ words: String) throws {
        let fixture = try ProfileFixture()
        let store = SecretStore(folder: fixture.folder.path + "/safe")
        func setMode(_ mode: Int, of path: String) throws {
            try FileManager.default.setAttributes(
                [.posixPermissions: mode], ofItemAtPath: store.folder + path)
        }
        for (file, mode) in [
            "/shares.json": 0o600, "/ca.key": 0o600, "/passwords/git": 0o600, "/ca.pem": 0o644,
        ] {
            try fixture.write("text", to: "safe" + file)
            try setMode(mode, of: file)
        }
        for folder in ["", "/passwords"] { try setMode(0o700, of: folder) }
        #expect(try store.problems() == [])
        try setMode(mode, of: path)
        #expect(try store.problems() == ["\(store.folder)\(path): \(words)"])
    }
}
