import Boundary
import DrillManifest
import Foundation
import Testing

@testable import DrillEngine

/// How evidence describes the source tree that it was made from.
@Suite struct CommitTests {
    /// Calls `body` with a repository of one commit, in which the user's own git settings ignore `scratch*` files.
    private func repository(_ body: (Checkout) async throws -> Void) async throws {
        let folder = FileManager.default.temporaryDirectory.appending(path: "commit-\(UUID().uuidString)")
            .path
        defer { try? FileManager.default.removeItem(atPath: folder) }
        for path in ["Fixtures", "Sources"] {
            try FileManager.default.createDirectory(
                atPath: "\(folder)/\(path)", withIntermediateDirectories: true)
        }
        try write("one", to: "\(folder)/Sources/a.swift")
        try write("scratch*", to: "\(folder)/.git-hides")
        for command in [
            ["init", "--quiet"], ["config", "core.excludesFile", "\(folder)/.git-hides"], ["add", "--all"],
            ["-c", "user.name=t", "-c", "user.email=t@localhost", "commit", "--quiet", "--message", "m"],
        ] {
            let said = try await HostCommand.run(["git", "-C", folder] + command, deadline: .seconds(30))
            try #require(said.succeeded, "\(said)")
        }
        try await body(Checkout(from: folder, environment: [:]))
    }

    private func write(_ text: String, to file: String) throws {
        try Data(text.utf8).write(to: URL(filePath: file))
    }

    @Test func isCleanAsCommitted() async throws {
        try await repository { checkout in
            let commit = await Commit(of: checkout)
            #expect(!commit.dirty)
            #expect(commit.id.count == 40)
        }
    }

    @Test(arguments: ["Sources/a.swift", "notes", "Sources/scratch.swift"])
    func isDirtyWithWhatIsNotCommitted(_ path: String) async throws {
        try await repository { checkout in
            try write("two", to: "\(checkout.path)/\(path)")
            #expect(await Commit(of: checkout).dirty)
        }
    }

    @Test(arguments: ["--skip-worktree", "--assume-unchanged"])
    func isDirtyWithAnEditThatGitOverlooks(_ mark: String) async throws {
        try await repository { checkout in
            let said = try await HostCommand.run(
                ["git", "-C", checkout.path, "update-index", mark, "Sources/a.swift"], deadline: .seconds(30))
            try #require(said.succeeded, "\(said)")
            try write("two", to: "\(checkout.path)/Sources/a.swift")
            #expect(await Commit(of: checkout).dirty)
        }
    }

    @Test func isDirtyWithWhatTheRepositoryHides() async throws {
        try await repository { checkout in
            try write("mine", to: "\(checkout.path)/.git/info/exclude")
            try write("two", to: "\(checkout.path)/Sources/mine")
            #expect(await Commit(of: checkout).dirty)
        }
    }

    /// An ignored file matters only in the folders that are compiled or played.
    @Test func leavesHimWhatHeHidesElsewhere() async throws {
        try await repository { checkout in
            try write("two", to: "\(checkout.path)/scratch")
            #expect(await !Commit(of: checkout).dirty)
        }
    }
}
