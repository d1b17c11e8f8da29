import Boundary
import DrillManifest
import Evidence
import Foundation
import StrictYAML
import Testing

@testable import DrillLab
@testable import FaultsAndProbes
@testable import Provisioning

/// Which real backup a case gets, and who decides that.
struct BackupFolderTests {
    private let place: ProfileFixture
    private var top: String { place.folder.resolvingSymlinksInPath().path }
    private var folder: BackupFolder { BackupFolder(path: "\(top)/backups") }

    init() async throws {
        place = try ProfileFixture()
        try await shell(
            """
            mkdir -p backups/{monday,tuesday,.partial} elsewhere repository/drills/db
            for name in monday:30 tuesday:6 .partial:1; do
                echo "${name%:*}" >"backups/${name%:*}/shop.dump"
                touch -d "${name#*:} hours ago" "backups/${name%:*}/shop.dump"
            done
            echo private >elsewhere/shop.dump
            git init --quiet repository
            """)
    }

    private func shell(_ script: String) async throws {
        let said = try await HostCommand.run(
            ["bash", "-ec", "cd \"$0\"; \(script)", top], deadline: .seconds(60))
        try #require(said.succeeded, "\(said.lastWords)")
    }

    private func entry(_ pattern: String, maxAge: String = "26h") throws -> RealBackupEntry {
        let node = try YAMLNode(
            parsing: "shop: {newest: '\(pattern)', maxAge: \(maxAge)}", file: "profile.yml")
        return try RealBackupEntry(node.entries()[0])
    }

    @Test func theNewestFileIsTakenAndNoLinkIsFollowed() async throws {
        try await shell(
            "ln -s ../elsewhere backups/linked; mkdir backups/today; ln -s ../../elsewhere/shop.dump backups/today"
        )
        let found = try await entry("*/shop.dump").find(in: folder)
        #expect(found.file == "tuesday/shop.dump" && found.bytes == 8)
        #expect(abs(found.ageSeconds - 6 * 3600) < 600)
        #expect(folder.newest(matching: "linked/shop.dump") == nil)
        #expect(folder.newest(matching: "today/shop.dump") == nil)
        #expect(folder.newest(matching: "linked") == nil && folder.newest(matching: "today") == nil)
    }

    @Test func aFolderIsAsOldAsItsNewestFileAndMayHaveNoWayOut() async throws {
        let found = try await entry("*").find(in: folder)
        #expect(found.file == "tuesday" && found.bytes == 8 && abs(found.ageSeconds - 6 * 3600) < 600)
        try await shell("mkfifo backups/tuesday/pipe")
        #expect(folder.newest(matching: "tuesday") == nil)
    }

    @Test(arguments: [
        ("*/erp.dump", "the backup is missing: no file in "),
        ("monday/*", "the backup is stale: the newest, monday/shop.dump, is 30 h "),
    ])
    func aMissingOrStaleFileIsUnusable(pattern: String, words: String) async throws {
        let error = await #expect(throws: UnusableBackup.self) { try await entry(pattern).find(in: folder) }
        #expect(error?.description.hasPrefix(words) == true)
    }

    @Test func aFileFromTheFutureIsNotFresh() async throws {
        try await shell("touch -d tomorrow backups/monday/shop.dump")
        await #expect(throws: DrillError.self) { try await entry("*/shop.dump").find(in: folder) }
    }

    @Test func theFolderIsNamedInGitsConfiguration() async throws {
        try await shell(#"git -C repository config drills.backups "$PWD/backups""#)
        let read = try await BackupFolder(forRepositoryOf: "\(top)/repository/drills/db")
        #expect(read.path == folder.path && !read.keepsOutput)
    }

    @Test(arguments: ["$PWD/repository/drills", "$PWD", "../backups", "$PWD/link"])
    func aFolderInOrAboveTheRepositoryIsRefused(named: String) async throws {
        try await shell("ln -s repository/drills link; git -C repository config drills.backups \"\(named)\"")
        let error = await #expect(throws: DrillError.self) {
            try await BackupFolder(forRepositoryOf: "\(top)/repository")
        }
        #expect(error?.what.contains("neither in the repository nor above it") == true)
    }

    @Test func filesThatACommitCanAddDoNotNameIt() async throws {
        try await shell(
            """
            git init --quiet --bare repository/drills/db
            git config --file repository/drills/db/config core.bare false
            git config --file repository/drills/db/config core.worktree .
            git config --file repository/drills/db/config drills.backups "$PWD/elsewhere"
            """)
        let error = await #expect(throws: DrillError.self) {
            try await BackupFolder(forRepositoryOf: "\(top)/repository/drills/db")
        }
        #expect(error?.what == "this case reads real backups, but no backup folder is configured")
    }
}
