import ContainerProvider
import DrillEngine
import DrillLab
import DrillManifest
import Evidence
import Foundation
import ProjectSetup
import Testing

@testable import Apply

/// What `drillctl apply` takes for the change in a lab of several repositories.
struct LabRevisionsTests {
    private let project: UsersRepository
    private let pages: UsersRepository
    private var page: String { "clones/\(URL(filePath: pages.path).lastPathComponent)/index.html" }
    private var checkout: Checkout { Checkout(path: project.path) }

    init() async throws {
        project = try UsersRepository()
        pages = try UsersRepository(["index.html": "old"])
        try await project.initialize()
        try project.editManifest("provision:\n", to: "provision:\n  - git: {from: \(pages.path)}\n")
        try project.commit()
        try pages.commit()
    }

    /// The changed files, and the texts of the page and the playbook in the base.
    private func change(in here: UsersRepository, since base: String = "HEAD") throws -> (
        files: [String], page: String, play: String
    ) {
        let profile = try project.profile()
        let bases = try LabRevisions(of: profile, in: checkout, since: base, here: here.path)
        defer { bases.remove() }
        let environment = try DrillEnvironment(
            checkout: checkout, profile: profile, provider: ContainerMachines(), say: { _ in })
        let change = try ProfileChange(of: profile, in: environment, since: bases)
        #expect(change.base == Git(in: here.path).answer(["rev-parse", base]))
        func text(_ path: String) -> String {
            (try? String(contentsOfFile: change.before.profileFiles.hostPath(of: path), encoding: .utf8))
                ?? ""
        }
        return (change.files, text(page), text("site.yml"))
    }

    @Test func `each repository applies the edits of all, to the lab without them`() throws {
        try pages.write("new", to: "index.html")
        #expect(try change(in: project).files == [page])
        try project.write("edited", to: "site.yml")
        for here in [project, pages] {
            let found = try change(in: here)
            #expect(found.files == ["site.yml", page])
            #expect(found.page == "old")
            #expect(found.play == UsersRepository.lab["site.yml"])
        }
        let clones = try checkout.digests(of: project.profile()).clones
        #expect(clones?.values.first == ProfileFiles.Clone.edited, "so the gate accepts no such verdict")
    }

    @Test func `the commits of a repository are a change only there`() throws {
        try pages.write("new", to: "index.html")
        try pages.commit()
        #expect(try change(in: pages, since: "HEAD~").files == [page])
        let error = #expect(throws: DrillError.self) { try change(in: project) }
        #expect(error?.what.contains("other repositories have no uncommitted edits") == true)
    }

    @Test func `the usual base is where the branch left the remote's default branch`() throws {
        func usual(in here: UsersRepository) throws -> [String] {
            let bases = try LabRevisions(of: project.profile(), in: checkout, since: nil, here: here.path)
            defer { bases.remove() }
            return [bases.name] + bases.files
        }
        try project.shell("git tag pushed; echo harmful >committed.yml")
        try project.commit()
        try project.write("edited", to: "site.yml")
        #expect(try usual(in: project) == ["HEAD", "site.yml"])
        try project.shell("git update-ref refs/remotes/origin/main pushed")
        #expect(try usual(in: project) == ["origin/main", "committed.yml", "site.yml"])
        let commit = "git -c user.name=t -c user.email=t@example.org commit-tree -m m"
        let emptyTree = "$(git mktree </dev/null)"
        try project.shell("git update-ref refs/remotes/origin/main $(\(commit) -p pushed \(emptyTree))")
        #expect(try usual(in: project) == ["this branch left origin/main", "committed.yml", "site.yml"])
        try project.shell("git update-ref refs/remotes/origin/main $(\(commit) \(emptyTree))")
        #expect(try usual(in: project) == ["HEAD, as the profile has not come from origin/main", "site.yml"])

        try pages.shell("git update-ref refs/remotes/origin/main HEAD; echo new >index.html")
        try pages.commit()
        #expect(try usual(in: pages) == ["origin/main", "site.yml", page])
    }

    @Test func `all files of a new clone are part of the change`() throws {
        let other = try UsersRepository(["chart.yml": "new"])
        try other.commit()
        try project.editManifest("provision:\n", to: "provision:\n  - git: {from: \(other.path)}\n")
        let name = URL(filePath: other.path).lastPathComponent
        #expect(try change(in: project).files == ["drills/sandbox/profile.yml", "clones/\(name)/chart.yml"])
    }

    @Test func `after init a clone finds its project, and its new link is no change`() throws {
        let error = #expect(throws: DrillError.self) { try Checkout(from: pages.path, environment: [:]) }
        #expect(error?.description.contains(ProjectLink.file) == true)
        var setup = GateSetup(of: checkout)
        try setup.linkClones()
        #expect(try Checkout(from: pages.path, environment: [:]).path == project.path)
        try pages.write("new", to: "index.html")
        #expect(try change(in: pages).files == [page])
    }

    @Test func `a clone with profiles of its own stays a project`() throws {
        try pages.write("schema: 4\n", to: "drills/own/profile.yml")
        var setup = GateSetup(of: checkout)
        try setup.linkClones()
        #expect(setup.result.written.isEmpty)
        try pages.write("project: \(project.path)\n", to: ProjectLink.file)
        #expect(try Checkout(from: pages.path, environment: [:]).path == pages.path)
    }
}
