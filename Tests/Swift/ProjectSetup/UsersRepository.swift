import DrillLab
import DrillManifest
import Foundation
import Machines
import ProjectSetup
import Testing

/// A git repository of a user, in a temporary folder.
final class UsersRepository {
    static let lab = [
        "hosts.ini": "[web]\nfront.example.org ansible_host=198.51.100.10\n[db]\n198.51.100.11\n",
        "group_vars/all.yml": "database: postgres://198.51.100.11:5432/shop\n",
        "site.yml": "- hosts: all\n  tasks: []\n",
        "docs/RECOVERY.md":
            "# Recovery\n## Web is down\n```sh\ntrue\n```\n## Disk is full\n```sh\ntrue\n```\n",
        ".gitignore": ".env\n",
        ".env": "TOKEN=hunter2\n",
    ]

    /// The least that a lab has.
    static let hosts = "[web]\nweb1 ansible_host=198.51.100.11\n"
    static let play = "- hosts: all\n  tasks:\n    - debug: {msg: hello}\n"

    let path = FileManager.default.temporaryDirectory.resolvingSymlinksInPath()
        .appending(path: "repository-\(UUID().uuidString)").path

    init(_ files: [String: String] = lab) throws {
        for (file, text) in files { try write(text, to: file) }
        try shell("git init --quiet")
    }

    /// One with `hosts.ini`, `site.yml` and some further or other files.
    convenience init(with files: [String: String]) throws {
        try self.init(["hosts.ini": Self.hosts, "site.yml": Self.play].merging(files) { $1 })
    }

    /// One whose only play has these tasks, from line 3 on.
    convenience init(tasks: String..., and files: [String: String] = [:]) throws {
        let play = "- hosts: all\n  tasks:\n" + tasks.map { "    - \($0)\n" }.joined()
        try self.init(with: files.merging(["site.yml": play]) { $1 })
    }

    deinit { try? FileManager.default.removeItem(atPath: path) }

    func write(_ text: String, to file: String) throws {
        let url = URL(filePath: "\(path)/\(file)")
        try FileManager.default.createDirectory(
            at: url.deletingLastPathComponent(), withIntermediateDirectories: true)
        try text.write(to: url, atomically: true, encoding: .utf8)
    }

    func text(_ file: String) throws -> String {
        try String(contentsOfFile: "\(path)/\(file)", encoding: .utf8)
    }

    func shell(_ command: String) throws {
        let process = try Process.run(
            URL(filePath: "/bin/sh"), arguments: ["-ec", #"cd "$0"; "# + command, path])
        process.waitUntilExit()
        try #require(process.terminationStatus == 0)
    }

    func commit() throws {
        try shell("git add --all; git -c user.name=t -c user.email=t@example.org commit --quiet --message m")
    }

    var project: NewProject { get throws { try NewProject(named: "sandbox", around: path) } }

    /// Commits what is new, since only committed values are copied, and drafts the project.
    @discardableResult
    func initialize() async throws -> NewProject.Result {
        try? commit()
        return try await project.describe(inventory: nil, runbook: nil)
    }

    /// Replaces a part of the drafted manifest.
    func editManifest(_ old: String, to new: String) throws {
        let manifest = try text("drills/sandbox/profile.yml")
        try #require(manifest.contains(old), "\(manifest)")
        try write(manifest.replacing(old, with: new), to: "drills/sandbox/profile.yml")
    }

    /// A cache with nothing in it.
    var cache: Cache { get throws { try .standard(environment: ["DRILL_CACHE": "\(path)/.git/cache"]) } }

    /// What `drillctl validate` finds in the plays.
    func check() async throws -> PlayCheck { try await PlayCheck(of: profile(), cache: cache) }

    func profile() throws -> Profile {
        try Profile(
            name: "sandbox", manifest: ProfileManifest(folder: "\(path)/drills/sandbox", name: "profile.yml"),
            collections: Checkout(from: path, environment: [:]).ansibleCollections)
    }
}
