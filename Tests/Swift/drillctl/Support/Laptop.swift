import Evidence
import Foundation
import Testing

/// One checkout of the shop, with its own evidence folder, on a branch that has the name of its folder.
struct Laptop {
    let shop: ShopSite
    let name: String
    var scratch: String { shop.site.program.scratch }
    var folder: String { "\(scratch)/\(name)" }

    /// Puts the shop on a server, and clones it; `edit` changes the base's files.
    static func first(_ edit: (inout [String: String]) -> Void = { _ in }) async throws -> Laptop {
        let shop = try ShopSite {
            $0["evidence/.gitignore"] = "*\n!.gitignore\n"
            edit(&$0)
        }
        let source = Laptop(shop: shop, name: "checkout")
        try await source.sh("git branch --move main && git clone --quiet --bare . ../server.git")
        return try await source.clone("one")
    }

    func clone(_ name: String, options: String = "") async throws -> Laptop {
        try await sh(
            "git clone -q \(options) file://\(scratch)/server.git ../\(name); git -C ../\(name) switch -qc \(name)"
        )
        return Laptop(shop: shop, name: name)
    }

    func worktree(_ name: String) async throws -> Laptop {
        try await sh("git worktree add --quiet --no-track -b \(name) ../\(name) origin/main")
        return Laptop(shop: shop, name: name)
    }

    /// Runs commands that must succeed, with the built programs on the path, and returns all that they print.
    @discardableResult
    func sh(_ script: String, sourceLocation: SourceLocation = #_sourceLocation) async throws -> String {
        var shell = shop.site.program
        shell.environment.merge([
            "PATH": "\(URL(filePath: shell.path).deletingLastPathComponent().path):/usr/bin:/bin",
            "DRILL_KEY": "\(scratch)/key", "DRILL_EVIDENCE": "", "EMAIL": "t@t", "GIT_AUTHOR_NAME": "t",
            "GIT_COMMITTER_NAME": "t",
        ]) { $1 }
        (shell.path, shell.folder) = ("/bin/bash", folder)
        let ended = try await shell.run(["-eo", "pipefail", "-c", "exec 2>&1\n\(script)"])
        try #require(ended.exit == 0, "\(script): \(ended.out.suffix(3000))", sourceLocation: sourceLocation)
        return ended.out
    }

    /// Expects that commands succeed, and print all these words.
    func expect(_ script: String, says words: String..., sourceLocation: SourceLocation = #_sourceLocation)
        async throws
    {
        let said = try await sh(script, sourceLocation: sourceLocation)
        #expect(
            words.allSatisfy { said.contains($0) }, "\(said.suffix(3000))", sourceLocation: sourceLocation)
    }

    /// Adds a line to a file, by default to one that no other checkout has, and commits that.
    func edit(_ path: String? = nil) async throws {
        try await sh("echo '# more' >>\(path ?? "roles/\(name).yml"); git add --all; git commit -qm m")
    }

    @discardableResult
    func drill(_ result: Verdict.Result = .passed) throws -> String { try shop.drill(result, in: folder) }

    /// Takes an edit through the gate, up to the push.
    func promote() async throws {
        try await edit()
        try drill()
        try await sh("drillctl gate --run && git push --set-upstream origin HEAD")
    }

    /// Commits the evidence whatever it shows: for a harmless change, `--run` starts no lab.
    static let publish =
        "date >NOTE.md; git add NOTE.md; git commit -qm m; drillctl gate --run --base HEAD~; git reset -q --hard HEAD~"

    /// Decides as CI does, on what the server has of the current branch.
    static let ci = """
        (job=$(mktemp -d ../job-XXXX) && git clone -q --no-local -b "$(git branch --show-current)" ../server.git $job &&
        cd $job && git merge --no-edit origin/main >/dev/null && drill-gate --require-signature)
        """
}
