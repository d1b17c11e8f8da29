import Evidence
import Foundation
import Testing

/// Evidence is searched for the secrets of the cache's checkpoints; none is ever printed.
@Suite struct SecretsTests {
    private let program: Program

    init() throws { program = try Program() }

    /// Stores a run with this reason in its verdict, without any redaction.
    private func run(saying reason: String) throws {
        let run = try EvidenceStore(root: URL(filePath: "\(program.scratch)/evidence")).openRun(
            RunRecord(), signedBy: nil)
        var verdict = Verdict(drill: "VaultSeal", case: "operator seal")
        let one = try run.beginCase(verdict, redactor: .none)
        verdict.result = .failed
        verdict.reason = reason
        try one.finish(verdict)
    }

    private func plain(_ text: String) -> String {
        text.replacing(/[0-9]{8}T[0-9]{6}Z-[0-9a-f]{4}/, with: "RUN")
    }

    @Test func `finds nothing in clean evidence`() async throws {
        _ = try FakeCheckpoint(in: program)
        try run(saying: "[redacted:operator-token] was refused")
        let ended = try await program.run(["secrets"])
        #expect(ended.exit == 0)
        #expect(
            ended.out.hasPrefix("searched 6 files for 8 known secrets ")
                && ended.out.hasSuffix(": 0 findings\n"))
    }

    @Test("Tells file, line and name, and never the secret")
    func tells() async throws {
        _ = try FakeCheckpoint(in: program)
        // An older release has left this in the journal of a case that was killed.
        let run = try EvidenceStore(root: URL(filePath: "\(program.scratch)/evidence")).openRun(
            RunRecord(), signedBy: nil)
        let one = try run.beginCase(Verdict(drill: "VaultSeal", case: "operator seal"), redactor: .none)
        try Data(#"{"text":"said \#(FakeCheckpoint.token)"}"#.utf8).write(to: one.journal.url)
        let ended = try await program.run(["secrets", "\(program.scratch)/evidence"])
        #expect(ended.exit == 1 && !ended.out.contains(FakeCheckpoint.token))
        try expectGolden(plain(ended.out), "secrets-found")
    }

    @Test func `follows a link that is named, and refuses a place without a file`() async throws {
        _ = try FakeCheckpoint(in: program)
        try run(saying: "not whole")
        let latest = "\(program.scratch)/evidence/latest"
        let followed = try await program.run(["secrets", latest])
        #expect(followed.exit == 0 && followed.out.hasPrefix("searched 6 files "), "\(followed)")
        let empty = "\(program.scratch)/empty"
        try FileManager.default.createDirectory(atPath: empty, withIntermediateDirectories: false)
        let refused = try await program.run(["secrets", latest, empty])
        #expect(refused.exit == 2)
        #expect(
            refused.err.contains("there is no file to search in SCRATCH/empty"), "\(refused.err)")
    }

    @Test func `tells of a safe that others can read`() async throws {
        let checkpoint = try FakeCheckpoint(in: program)
        try run(saying: "not whole")
        try FileManager.default.setAttributes(
            [.posixPermissions: 0o644], ofItemAtPath: "\(checkpoint.safe)/shares.json")
        let ended = try await program.run(["secrets"])
        #expect(ended.exit == 1)
        #expect(ended.out.contains("safe/shares.json: has mode 644; chmod 600 it\n"))
    }
}
