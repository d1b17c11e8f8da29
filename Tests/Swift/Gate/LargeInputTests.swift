import Basics
import Evidence
import Foundation
import Runbooks
import TestSupport
import Testing

@testable import Gate

/// Diffs, files and rules that are large, slow or damaged.
@Suite final class LargeInputTests {
    private let top = FileManager.default.temporaryDirectory.appending(path: "large-\(UUID().uuidString)")

    deinit { try? FileManager.default.removeItem(at: top) }

    private func commit(_ files: [String: Data]) throws -> String {
        try FileManager.default.createDirectory(at: top, withIntermediateDirectories: true)
        for (name, data) in files { try data.write(to: top.appending(path: name)) }
        for command in [["init"], ["add", "--all"]] { _ = try Git(in: top.path).data(command) }
        let repository = try Repository(around: top.path)
        return try repository.addCommit(of: repository.output("write-tree"), parents: [], message: "m")
    }

    private func classify(adding lines: [String], by pattern: String) throws -> Classification {
        let configuration = try Facts.readConfiguration(changing: "rules.yml") { _ in
            """
            rules:
              - {paths: ['**'], classes: [ansible], why: all}
              - {paths: ['**'], content: '\(pattern)', classes: [vault], why: a setting}
            """
        }
        let diff =
            "diff --git a/motd b/motd\n@@ -0,0 +1,\(lines.count) @@\n" + lines.map { "+\($0)\n" }.joined()
        return Classification(of: try ChangeDiff(diff: diff), by: configuration)
    }

    @Test func `a rule that backtracks without end is stopped, and named with its line`() throws {
        let sentence = "Welcome to the main server of our small company!"
        let problems = try classify(adding: ["", sentence], by: #"^(\w+\s*)+="#).problems
        #expect(problems.count == 1)
        #expect(
            problems.first?.hasPrefix(
                ".gate/rules.yml:3: this rule's `content` has exceeded its limit at motd:2 (1 s") == true)
    }

    @Test func `a line that fills the stack of a rule is not taken for a line without a match`() throws {
        let found = try classify(adding: [String(repeating: "ab", count: 2_000_000) + "c"], by: "^(ab|b)*c")
        #expect(found.classes.contains(.vault))
    }

    @Test func `the last of many lines is still searched`() throws {
        let found = try classify(
            adding: Array(repeating: "a b c", count: 30_000) + ["a b ="], by: #"^(\w+\s*)+="#)
        #expect(found.problems == [] && found.classes == [.ansible, .vault])
    }

    @Test(arguments: [
        ("{{ vault_", "a: {{ vault_key }}", true), (#"\bvault\b"#, "vault.example", true),
        ("^a{2}$", "aa", true),
        ("^a{2}$", "a{2}", false), ("^a{,2}b}", "aab}", true), (#"^\p{Lu}\{$"#, "É{\r", true),
        (#"(?P<key>\w+)=$"#, "a=", true), (#"\Q{a}\E"#, "{a}", true), ("[{]x", "{x", true),
    ])
    func `a rule is read as in other dialects`(pattern: String, line: String, matches: Bool) throws {
        #expect(try classify(adding: [line], by: pattern).classes.contains(.vault) == matches)
    }

    @Test func `a pattern with many stars takes no exponential time`() {
        let stars = String(repeating: "**/a/", count: 30)
        let folders = String(repeating: "a/", count: 70)
        #expect(Glob.matches(stars + "b", folders + "b") && !Glob.matches(stars + "b", folders + "c"))
        #expect(Glob.matches("a/**", "a/b/c") && !Glob.matches("a/**", "a") && Glob.matches("**/a", "a"))
    }

    @Test func `a large file is hashed as on disk, and neither read nor searched`() throws {
        let large = Data(repeating: UInt8(ascii: "a"), count: (LabFiles.largestTextInMegabytes << 20) + 1)
        let base = try commit(["small": Data()])
        let head = try commit(["large": large])
        let repository = try Repository(around: top.path)
        #expect(
            try repository.digest(of: ["large", "small"], at: head)
                == SourceDigest.of(["large", "small"], in: top.path))
        #expect(try repository.change(from: base, to: head).files.map(\.isContentHidden) == [true])
        let error = #expect(throws: GateError.self) { try repository.text("large", at: head) }
        #expect(error?.description == "large is larger than the limit of 16 MB")
        #expect(LabFiles.text(ofFile: "\(top.path)/large") == nil)
    }

    @Test func `a diff past the limit names its file`() throws {
        let base = try commit(["a": Data()])
        let lines = Data(repeating: UInt8(ascii: "\n"), count: Repository.largestDiff.lines + 100_000)
        let head = try commit(["a": Data("a\n".utf8), "many lines": lines])
        let error = #expect(throws: GateError.self) {
            try Repository(around: top.path).change(from: base, to: head)
        }
        #expect(
            error?.description.hasPrefix("at many lines, the changed files exceed the limit of 1000000 lines")
                == true)
    }

    @Test(arguments: 1...20 as ClosedRange<UInt64>)
    func `blobs are read from any pieces`(seed: UInt64) throws {
        var dice = Dice(state: seed)
        let contents = (0..<8).map { _ in
            (0..<dice.pick([0, 1, 2, 9, 40])).map { _ in dice.pick(["\n", "1", "a"]) }.joined()
        }
        var rest = Array(contents.map { "\($0.utf8.count)\n\($0)\n" }.joined().utf8)[...]
        var reader = BlobReader(largestKept: 9)
        var blobs: [BlobReader.Blob] = []
        while !rest.isEmpty {
            let piece = rest.prefix(dice.pick([1, 2, 3, 50]))
            rest = rest.dropFirst(piece.count)
            blobs += piece.withUnsafeBytes { reader.take($0) } ?? []
        }
        #expect(blobs.map(\.sha256) == contents.map(\.utf8.sha256))
        #expect(blobs.map(\.content) == contents.map { $0.utf8.count > 9 ? nil : Data($0.utf8) })
    }

    @Test(arguments: 1...20 as ClosedRange<UInt64>)
    func `a damaged diff gives its files, or an error with a line`(seed: UInt64) throws {
        var dice = Dice(state: seed)
        let scraps = [
            "\n", "\"", "\\", "@@ -", "diff --git ", "99999999999", "\u{301}", "\r", "\0", "+++ ", ",", "\\7",
        ]
        for _ in 0..<25 {
            var bytes = Array(dice.pick(CorpusEntry.all).diff.utf8.prefix(2000))
            for _ in 0..<dice.pick([1, 2, 5]) {
                let start = Int.random(in: 0...min(bytes.count, dice.pick([60, 250, 2000])), using: &dice)
                bytes.replaceSubrange(
                    start..<min(bytes.count, start + dice.pick([0, 1, 30])), with: dice.pick(scraps).utf8)
            }
            do throws(GateError) {
                for file in try ChangeDiff(diff: String(decoding: bytes, as: UTF8.self)).files {
                    #expect(
                        file.added.count == file.addedAt.count
                            && file.unchanged.count == file.unchangedAt.count)
                }
            } catch {
                #expect(error.description.hasPrefix("the diff is not understood at line "))
            }
        }
    }
}
