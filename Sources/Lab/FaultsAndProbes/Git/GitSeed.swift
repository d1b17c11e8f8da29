import Boundary
package import DrillManifest
import Foundation
import Machines
import Provisioning
import StrictYAML

/// Makes a local clone part of the lab, and pushes its files to the sandbox's Git server as one commit.
package struct GitSeed: Provisioner {
    /// The clone, with its edits.
    package let tree: WorkingTree
    let summary: String
    /// The URL to push to; nil if the clone's files only have to be in `~/lab`.
    private let url: String?
    private let branch: String
    private let login: [String]
    private let addresses: [String: String]

    init(_ node: YAMLNode, _ components: Components) throws {
        addresses = components.replacedAddresses
        let keys = try node.mapping(keys: ["from", "to", "branch", "user", "passwordFile"])
        let from = try keys.require("from")
        let clone = try components.files.clones.first { try $0.seed.from == from.string() }
        tree = try clone?.tree ?? Self.unboundTree(at: from, components)
        branch = try keys["branch"]?.string(matching: /\w[\w.\/-]*/, "the name of a branch") ?? "main"
        login = try keys["user"].map { [try $0.string(), try keys.require("passwordFile").string()] } ?? []
        if keys["to"] == nil, let clone, components.files.tree != nil {
            url = nil
            summary = "take \(clone.seed.place)"
            return
        }
        let to = try keys.require("to")
        let url = try to.string()
        self.url = url
        summary = "seed \(url)"
        guard let host = url.prefixMatch(of: /(?:\w+:\/\/)?(?:[^@\/]+@)?([^:\/]+)[:\/]/)?.1 else {
            throw to.error("expected the repository's URL, found `\(url)`")
        }
        guard (components.machines + components.aliases).contains(String(host)) else {
            throw to.error(
                "`\(host)` is not a machine; add it to the `aliases` of the machine that runs the Git server")
        }
    }

    /// The tree of a `from` that is no declared clone, but a folder of the profile's own files.
    private static func unboundTree(at from: YAMLNode, _ components: Components) throws -> WorkingTree {
        let files = components.files
        let written = try from.string()
        guard SeededClone.isOwn(written, among: files.ownPaths) else {
            throw from.error(
                "no `git` step of `provision` has this `from`, so no verdict is bound to it; add one")
        }
        var folder = SeededClone.folder(written, from: files.folder)
        if let original = components.original, !HostFiles.isFolder(folder) {
            folder = SeededClone.folder(written, from: original)
        }
        do {
            return try WorkingTree(of: folder)
        } catch let error as DrillError {
            throw from.error("there is no clone at this path: \(error.lastSeen ?? error.what)")
        }
    }

    private static let script = #"""
        export GIT_DIR=/tmp/seed GIT_WORK_TREE=/seed SEED_USER=${3-} SEED_PASSWORD=${4-}
        git init --quiet
        [ -z "$SEED_USER" ] || git config credential.helper \
            '!f() { echo "username=$SEED_USER"; echo "password=$(cat "$SEED_PASSWORD")"; }; f'
        git add --all --force
        git -c user.name=drillctl -c user.email=drillctl@sandbox.invalid commit --quiet --allow-empty --message Seed
        git push --quiet --force -- "$1" "HEAD:refs/heads/$2"
        """#

    func provision(_ testbed: Testbed, progress: BringUp) async throws {
        guard let url else { return }
        // The sandbox does not see this part of its own folder, so nobody inside can leave a link there.
        let copy = "\(testbed.sandbox.folder)/seed"
        defer { try? FileManager.default.removeItem(atPath: copy) }
        try tree.copy(to: copy, replacing: addresses, everyLink: true)
        var root = testbed.root
        root.mounts.append(Mount(source: copy, target: "/seed"))
        let seeding = Testbed(
            sandbox: testbed.sandbox, root: root, workingFolder: "/seed", slowdown: testbed.slowdown)
        let output = try await seeding.run(
            ["bash", "-euc", Self.script, "seed", url, branch] + login, timeout: .seconds(300))
        guard output.exit == 0 else {
            throw DrillError(
                "\(url) could not be seeded", lastSeen: String(output.stderr.suffix(400)),
                next:
                    "create the repository in an earlier step, or let the server create it on the first push")
        }
    }
}
