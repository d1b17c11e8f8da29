import Evidence
import Foundation
import Runbooks
import Testing

/// `drillctl map` in a checkout that is made for the test.
@Suite struct MapTests {
    static let header = """
        | profile | section | drill | cases | change classes | recovery budget | loss budget | section SHA256 \
        | last verdict | date | recovery |
        |---|---|---|---|---|---|---|---|---|---|---|

        """
    static let seal = [
        "operator seal on the active node", "active node's process restarted", "all three processes killed",
        "the app's machine rebooted",
    ]
    static let row =
        "| cluster | Vault is sealed | VaultSeal | \(seal.joined(separator: "; ")) | vault | 10 min | 0 writes | - | - "
        + "| - | - |\n"
    static let rest = """

        | profile | section | reason | waived until |
        |---|---|---|---|
        | cluster | The moon is gone | nobody can bring it back | 2020-01-31 |

        """

    /// A program in a checkout of its own.
    private func program(map: String, runbook: String = RunbookCheckTests.good) throws -> Program {
        var program = try Program()
        try program.workThere(with: ["Fixtures/cluster/CLUSTER_RECOVERY.md": runbook, "RECOVERY_MAP.md": map])
        return program
    }

    /// Stores a passed verdict for cases of VaultSeal, or for all of them, and returns the cases' folders.
    @discardableResult
    private func drill(
        _ program: Program, _ cases: [String] = seal, text digest: String, cutOff: Bool = false,
        at finished: String = "2026-11-25T23:59:59Z"
    ) throws -> [URL] {
        let store = EvidenceStore(root: URL(filePath: "\(program.scratch)/evidence"))
        var record = RunRecord()
        record.shelf = .verdicts
        let run = try store.openRun(record)
        return try cases.map { name in
            var verdict = Verdict(drill: "VaultSeal", case: name)
            verdict.section = .init(title: "Vault is sealed", line: 3, sha256: digest)
            verdict.sandbox.profile = "cluster"
            let ended = try run.beginCase(verdict, redactor: .none)
            verdict.result = .passed
            verdict.reason = "whole again"
            verdict.fault = .init(kind: "seal", target: "pi2", confirmed: true, seen: "503")
            (verdict.recoverySeconds, verdict.budgetSeconds) = (83.21, 600)
            verdict.finished = Timestamp(finished)
            if cutOff {
                (verdict.result, verdict.reason) = (.unproven, "\(Verdict.wasCutOff) at step 3")
                verdict.finished = Timestamp("2026-11-26T00:01:59Z")
            } else {
                try DrilledSite.recover(ended, &verdict)
            }
            try ended.finish(verdict)
            return ended.folder
        }
    }

    @Test("Each mistake in the map has a line of its own: 2")
    func twoMistakes() async throws {
        let row = Self.row.replacing("10 min", with: "10 minutes")
        let program = try program(map: Self.header + row + row)
        let ended = try await program.run(["map", "stale"])
        #expect(ended.exit == 2)
        #expect(ended.err.split(separator: "\n").count { $0.contains("10 minutes") } == 2, "\(ended.err)")
    }

    @Test("This repository's own map agrees with its runbooks and drills")
    func ours() async throws {
        let program = try Program()
        let ended = try await program.run(["map", "check"])
        #expect(ended.exit == 0 && ended.err.isEmpty, "\(ended.out)")
    }

    @Test("A row whose section has another title is not taken for a fresh one: 2")
    func renamed() async throws {
        let program = try program(
            map: Self.header + Self.row,
            runbook: RunbookCheckTests.good.replacing("Vault is", with: "Vault was"))
        for command in ["stale", "update"] {
            let ended = try await program.run(["map", command])
            #expect(ended.exit == 2, "\(ended)")
            #expect(ended.err.contains("has no section \"Vault is sealed\""), "\(ended)")
        }
    }

    @Test("What does not agree is named by its line: 1")
    func problems() async throws {
        let map = Self.header + Self.row.replacing("all three processes killed", with: "sabotage") + Self.rest
        let program = try program(map: map, runbook: RunbookCheckTests.good + RunbookCheckTests.bad)
        let ended = try await program.run(["map", "check"])
        #expect(ended.exit == 1 && ended.err.isEmpty)
        // Lines about drills that this map lacks are left out, since their number grows with each new drill.
        let told = ended.out.split(separator: "\n").filter {
            !$0.contains("follows no section of any profile")
        }
        .map { $0.replacing(#/\d+ wrong/#, with: "N wrong") }
        try expectGolden(told.joined(separator: "\n") + "\n", "map-check-bad")
        let unknown = try self.program(map: Self.header + Self.row.replacing("| vault |", with: "| wine |"))
        let read = try await unknown.run(["map", "check"])
        #expect(read.exit == 1 && read.err.isEmpty)
        try expectGolden(read.out, "map-check-unreadable")
    }

    @Test("What passed with this text is not stale; an edit makes it so")
    func stale() async throws {
        let program = try program(map: Self.header + Self.row)
        let never = try await program.run(["map", "stale"])
        #expect(never.exit == 1)
        try expectGolden(never.out, "map-stale-never")
        #expect(
            try await program.run(["map", "stale", "--names", "--profile", "cluster"]).out == "VaultSeal\n")
        #expect(try await program.run(["map", "stale", "--profile", "shop"]).exit == 2)

        let none = try await program.run(["map", "update"])
        #expect(none.exit == 0)
        try expectGolden(none.err + none.out, "map-update-none")

        let file = "\(program.scratch)/checkout/RECOVERY_MAP.md"
        try FileManager.default.setAttributes([.posixPermissions: 0o664], ofItemAtPath: file)
        let cases = try drill(program, text: try digest())
        let update = try await program.run(["map", "update"])
        #expect(update.exit == 0 && update.err.isEmpty)
        let written = "| 0 writes | \(try digest()) | passed | 2026-11-25T23:59Z | 1 min 23 s |"
        #expect(
            try String(contentsOfFile: file, encoding: .utf8)
                == Self.header + Self.row.replacing("| 0 writes | - | - | - | - |", with: written))
        let mode = try FileManager.default.attributesOfItem(atPath: file)[.posixPermissions] as? Int
        #expect(mode == 0o664)
        let current = try await program.run(["map", "stale"])
        #expect(current.exit == 0 && current.out == "no drill is stale\n")
        #expect(try await program.run(["map", "update"]).out.hasSuffix("; nothing to write\n"))
        // After Ctrl-C a case still ends in the chain, and says nothing about the runbook.
        try drill(program, text: try digest(), cutOff: true)
        #expect(try await program.run(["map", "update"]).out.hasSuffix("; nothing to write\n"))
        // A verdict that somebody has altered counts for nothing.
        let altered = cases[0].appending(path: "verdict.json")
        let verdict = try String(contentsOf: altered, encoding: .utf8)
        try verdict.replacing("whole again", with: "whole").write(
            to: altered, atomically: true, encoding: .utf8)
        let refused = try await program.run(["map", "update"])
        #expect(refused.err.contains("evidence of 1 of 8 cases does not verify"), "\(refused)")
        try verdict.write(to: altered, atomically: true, encoding: .utf8)

        // Older evidence that was brought here from elsewhere does not replace a newer verdict in the map.
        for time in ["2026-11-26", "2026-11-26T00:00Z"] {
            let newer =
                Self.header
                + Self.row.replacing(
                    "| - | - | - | - |", with: "| \(try digest()) | failed | \(time) | - |")
            try newer.write(toFile: file, atomically: true, encoding: .utf8)
            let old = try await program.run(["map", "update"])
            #expect(old.err.contains("VaultSeal failed on \(time) with this text"), "\(old)")
            #expect(try String(contentsOfFile: file, encoding: .utf8) == newer)
        }
        // The case that failed elsewhere may be one of the three that have not run since.
        try drill(program, [Self.seal[0]], text: try digest(), at: "2026-11-27T00:00:00Z")
        #expect(try await program.run(["map", "update"]).err.contains("VaultSeal failed on"))
        try drill(program, text: try digest(), at: "2026-11-28T00:00:00Z")
        #expect(try await program.run(["map", "update"]).out.hasSuffix("; written\n"))

        // A damaged chain may hide a newer failure.
        let chain = "\(program.scratch)/evidence/chain.jsonl"
        var lines = try String(contentsOfFile: chain, encoding: .utf8).split(separator: "\n")
        lines.remove(at: 2)
        try lines.map { "\($0)\n" }.joined().write(toFile: chain, atomically: true, encoding: .utf8)
        let damaged = try await program.run(["map", "update"])
        #expect(damaged.exit == 2 && damaged.err.contains("a newer failure may be missing"), "\(damaged)")
        try (Self.header + Self.row.replacing("| 0 writes | - | - | - | - |", with: written))
            .write(toFile: file, atomically: true, encoding: .utf8)

        let runbook = "\(program.scratch)/checkout/Fixtures/cluster/CLUSTER_RECOVERY.md"
        try RunbookCheckTests.good.replacing("See which", with: "Look which").write(
            toFile: runbook, atomically: true, encoding: .utf8)
        let edited = try await program.run(["map", "stale"])
        #expect(edited.exit == 1)
        try expectGolden(edited.out, "map-stale-edited")
    }

    /// The digest of the section of `RunbookCheckTests.good`.
    private func digest() throws -> String {
        try Runbook(text: RunbookCheckTests.good, name: "R.md").section(titled: "Vault is sealed").sha256
    }
}
