import DrillManifest
import Evidence
import Foundation
import StrictYAML
import TestSupport
import Testing

@testable import Gate

/// Random repositories, for what their files are to a lab, and for the diffs between them.
@Suite final class GeneratedTreeTests {
    private let top = FileManager.default.temporaryDirectory.appending(path: "tree-\(UUID().uuidString)")

    deinit { try? FileManager.default.removeItem(at: top) }

    /// Commits exactly these files, and returns the commit.
    private func commit(_ files: [String: String], links: [String: String] = [:]) throws -> String {
        let (git, manager) = (Git(in: top.path), FileManager.default)
        for name in (try? manager.contentsOfDirectory(atPath: top.path)) ?? [] where name != ".git" {
            try manager.removeItem(at: top.appending(path: name))
        }
        for (path, text) in files {
            let file = top.appending(path: path)
            try manager.createDirectory(
                at: file.deletingLastPathComponent(), withIntermediateDirectories: true)
            try Data(text.utf8).write(to: file)
        }
        for (path, target) in links {
            try manager.createSymbolicLink(atPath: "\(top.path)/\(path)", withDestinationPath: target)
        }
        _ = try git.data(["init"])
        _ = try git.data(["-c", "core.autocrlf=false", "add", "--all", "--force"])
        let repository = try Repository(around: top.path)
        return try repository.addCommit(of: repository.output("write-tree"), parents: [], message: "m")
    }

    @Test(arguments: 1...25 as ClosedRange<UInt64>)
    func `an edit that rebuilds the lab outdates verdicts, for the engine and the gate alike`(seed: UInt64)
        throws
    {
        var dice = Dice(state: seed)
        let materials = ProfileMaterials(named: "s", coversRepository: dice.pick([true, true, false]))
        let folders = [
            "", "docs/", "roles/files/", ".gate/", "evidence/", "lib/__pycache__/", "drills/s/faults/",
        ]
        let paths = (0..<14).map {
            materials.path("\(dice.pick(folders))f\($0)\(dice.pick([".md", ".md", ".yml", ".sh"]))")
        }
        var files = ["drills/s/parity.yml": ""]
        for path in paths {
            files[path] = "\(dice.pick(["src: ", "# ", "run: cat <", "- "]))\(dice.pick(paths))\n"
        }
        let keys = [
            "machines", "image", "tools", "provision", "afterBoot", "operator", "downloads", "ansible",
            "future",
        ]
        let (named, linked) = (dice.pick(paths), dice.pick(paths))
        files["drills/s/profile.yml"] =
            (materials.root == "" ? "root: ../..\n" : "")
            + "\(dice.pick(keys)): {a: \(named)}\nprobes: \(dice.pick(paths))\n"
        let links = [materials.path("link"): linked]
        let head = try commit(files, links: links)
        func digest(editing path: String) throws -> String? {
            try materials.digests(
                of: Array(files.keys), links: links, in: top.path,
                stored: [path: Data("\(files[path] ?? "")\n".utf8)]
            ).plays
        }
        let before = try digest(editing: "nothing")
        #expect(try Repository(around: top.path).subjects(at: head, profile: "s")[.plays] == before)
        let rebuilding = LabFiles(of: materials, inProject: Array(files.keys), links: links) { files[$0] }
            .rebuilding()
        let outline = ProfileOutline(profile: "s", among: Array(files.keys), links: links) { files[$0] }
        for path in paths {
            let rebuilds = rebuilding.includes(String(path.dropFirst(materials.path("").count)))
            let outdates = try digest(editing: path) != before
            #expect(rebuilds || (path != named && path != linked), "\(path)")
            #expect(outdates || !rebuilds, "\(path)")
            #expect(outline.isBound(to: path) == outdates, "\(path)")
        }
    }

    @Test(arguments: 1...25 as ClosedRange<UInt64>)
    func `both sides of each file can be rebuilt from what is read of git's diff`(seed: UInt64) throws {
        var dice = Dice(state: seed)
        let letters = ["a", " ", " b/x", "\"", "\\", "é", "\t", "\n", "日", "-"]
        let lines = [
            "", "a", "b\r", "diff --git a/x b/x", "-- a/x", "++ b/x", "@@ -1 +1 @@",
            "\\ No newline at end of file",
            "\u{301}", "Binary files a and b differ",
        ]
        let paths = (0..<8).map { "\($0)" + (0..<3).map { _ in dice.pick(letters) }.joined() }
        func tree() -> [String: String] {
            paths.reduce(into: ["same": ""]) { files, path in
                let text = (0..<dice.pick([0, 1, 4, 9])).map { _ in dice.pick(lines) }.joined(separator: "\n")
                files[path] = dice.pick([nil, text, text + "\n", text + "\n"])
            }
        }
        let (old, new) = (tree(), tree())
        let (base, head) = try (commit(old), commit(new))
        let change = try Repository(around: top.path).change(from: base, to: head)
        #expect(change.files.map(\.path) == paths.filter { old[$0] != new[$0] })
        for file in change.files {
            #expect(file.isNew == (old[file.path] == nil) && file.isDeleted == (new[file.path] == nil))
            for (side, own, numbers) in [
                (old, file.removed, file.removedAt), (new, file.added, file.addedAt),
            ] {
                var all = file.unchanged
                for (line, number) in zip(own, numbers) { all.insert(line, at: number - 1) }
                let text = side[file.path] ?? ""
                let ending = text.isEmpty || text.utf8.last == UInt8(ascii: "\n") ? "" : "\n"
                #expect(all.map { $0 + "\n" }.joined() == text + ending)
            }
        }
    }
}
