import DrillEngine
import DrillLab
import DrillManifest
import Evidence
import Foundation
import Testing

/// A run reads the user's files once, and nothing that he does afterwards reaches it.
struct SnapshotTests {
    private static let git = "git -c user.name=t -c user.email=t@example.org -c protocol.file.allow=always"
    private let project: UsersRepository

    init() async throws {
        project = try UsersRepository()
        try await project.initialize()
        try project.commit()
    }

    private func snapshot(of folder: String? = nil) throws -> Checkout {
        try Checkout(path: folder ?? project.path).snapshot()
    }

    private func text(_ file: String, in checkout: Checkout) -> String? {
        try? String(contentsOfFile: "\(checkout.path)/\(file)", encoding: .utf8)
    }

    @Test func `another branch, a commit or an edit changes neither files nor digests`() async throws {
        let pages = try UsersRepository(["index.html": "old"])
        try pages.commit()
        try project.editManifest("provision:\n", to: "provision:\n  - git: {from: \(pages.path)}\n")
        try project.commit()
        try project.shell("git branch base; git switch --quiet --create change; echo '# harm' >>site.yml")
        try project.commit()
        let own = Checkout(path: project.path)
        let (commit, digests) = (await Commit(of: own), try own.digests(of: project.profile()))

        let copy = try snapshot()
        _ = try copy.profile(named: "sandbox")
        try project.shell(
            "git switch --quiet base; git branch --quiet --force change base; echo new >new.yml")
        try pages.write("new", to: "index.html")
        try pages.commit()

        let profile = try copy.profile(named: "sandbox")
        #expect(await Commit(of: copy) == commit && !commit.dirty)
        let later = try copy.digests(of: profile)
        #expect(
            later.plays == digests.plays && later.parts == digests.parts && later.clones == digests.clones)
        #expect(text("site.yml", in: copy)?.contains("# harm") == true && text("new.yml", in: copy) == nil)
        let clone = try #require(profile.profileFiles.clones.first)
        #expect(text("index.html", in: Checkout(path: clone.tree.folder)) == "old")
        let base = try BaseRevision("base", of: copy)
        defer { base.remove() }
        #expect(base.changed == ["site.yml"])
        #expect(copy.stateFolder == project.path, "the evidence stays in the project")
    }

    @Test(arguments: ["echo '#' >>site.yml", "rm site.yml", "echo >new.yml", "chmod +x site.yml"])
    func `an edit stays one, although it is undone`(edit: String) async throws {
        try project.shell(edit)
        let copy = try snapshot()
        try project.shell("git checkout --quiet .; git clean --quiet --force")
        #expect(await Commit(of: copy).dirty)
        #expect(await !Commit(of: Checkout(path: project.path)).dirty)
    }

    @Test func `a worktree, a submodule, a link and a filter with a key in git's folder are no edits`()
        async throws
    {
        let roles = try UsersRepository(["main.yml": "role"])
        try roles.commit()
        try project.shell(
            """
            mkdir .git/keys; echo 'n-za-m' >.git/keys/key
            cipher='tr a-z "$(cat "$(git rev-parse --git-common-dir)/keys/key")"'
            git config filter.cipher.clean "$cipher"; git config filter.cipher.smudge "$cipher"
            echo 'secret.txt filter=cipher' >.gitattributes; echo hello >secret.txt; ln -s site.yml link.yml
            \(Self.git) submodule --quiet add \(roles.path) roles
            """)
        try project.commit()
        let worktree = "\(roles.path)/second"
        try project.shell("git worktree add --quiet --detach \(worktree)")
        let (first, second) = (try snapshot(), try snapshot(of: worktree))
        try project.shell("echo edited >roles/main.yml; git -C \(worktree) switch --quiet --detach HEAD~")
        for copy in [first, second] {
            #expect(await Commit(of: copy) == Commit(of: first))
            #expect(await !Commit(of: copy).dirty)
            #expect(text("secret.txt", in: copy) == "hello\n")
        }
        #expect(try WorkingTree(of: first.path).ofSubmodules == ["roles/main.yml"])
        #expect(text("roles/main.yml", in: first) == "role")
        #expect(await Commit(of: Checkout(path: project.path)).dirty, "the original is still its own")
    }

    @Test func `of the files that git ignores, it has only production's inventory`() throws {
        try project.shell("git rm --quiet --cached hosts.ini; echo hosts.ini >>.gitignore")
        let copy = try snapshot()
        #expect(text("hosts.ini", in: copy) == UsersRepository.lab["hosts.ini"])
        #expect(text(".env", in: copy) == nil)
    }

    @Test func `a playbook that git ignores is not said to be missing`() throws {
        try project.shell("git rm --quiet --cached site.yml; echo site.yml >>.gitignore")
        let error = #expect(throws: (any Error).self) { try snapshot().profile(named: "sandbox") }
        #expect("\(try #require(error))".contains("git ignores `site.yml`"))
    }
}
