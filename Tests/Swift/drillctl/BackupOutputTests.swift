import Testing

/// Evidence into which 1.6.0 has written a customer's name, because `drills.backupOutput` was set.
@Suite struct BackupOutputTests {
    private static let marker = "Zaphod"
    private static let unpack = "tar -xf \(Program.checkout)/Tests/Released/backup-output.tar.gz"

    private func hasMarker(inRepository path: String, of laptop: Laptop) async throws -> Bool {
        let search = "git -C \(path) cat-file --batch-all-objects --batch | grep -ac \(Self.marker) || true"
        return try await laptop.sh(search) != "0\n"
    }

    @Test func `is in no report, and still verifies`() async throws {
        let one = try await Laptop.first()
        try await one.sh("\(Self.unpack); grep -q \(Self.marker) evidence/2*/*/*/verdict.json")
        let said = try await one.sh(
            "drillctl verify --json; ! drillctl verdicts; drillctl history --json; cat $(drillctl report)")
        #expect(said.contains("an older drillctl has stored") && !said.contains(Self.marker))
    }

    @Test func `is not committed, and the advice leads on`() async throws {
        let one = try await Laptop.first()
        try await one.edit()
        try await one.sh(Self.unpack)
        try await one.expect(
            "! drillctl gate --run", says: "may quote your real backup", "out of the repository")
        try await one.sh("mv evidence ../private; git checkout evidence")
        try await one.promote()
        #expect(try await !hasMarker(inRepository: ".", of: one))
    }

    @Test func `is not pushed if 1.6.0 has committed it`() async throws {
        let one = try await Laptop.first()
        try await one.sh(
            """
            (cd ..; \(Self.unpack); cd evidence; git init -q; git add --all; git commit -qm m)
            git fetch -q ../evidence HEAD:drill-evidence; git init -q --bare ../fork
            """)
        #expect(try await hasMarker(inRepository: ".", of: one))
        try await one.promote()
        for push in ["git push", "! git push --all", "! git push --all ../fork"] {
            try await one.expect(
                push, says: "is not sent", "git branch -D drill-evidence && drillctl gate --run")
        }
        try await one.sh("git branch -D drill-evidence && drillctl gate --run; git push; \(Laptop.ci)")
        #expect(try await !hasMarker(inRepository: "../server.git", of: one))
    }
}
