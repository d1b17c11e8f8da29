import Foundation
import Testing

@testable import Watch

/// Which saves the watcher finds, however an editor writes them.
@Suite struct FileWatcherTests {
    private let program: Program
    private let files = FileManager.default
    private var folder: String { program.ownCheckout }

    init() throws {
        program = try Program()
        try program.write(["chart/values.yaml": "a: 1\n", "iac/vault.tf": "# policy\n"])
    }

    private func watcher() throws -> FileWatcher {
        try FileWatcher(folder: folder) { [folder] in
            try FileManager.default.subpathsOfDirectory(atPath: folder)
        }
    }

    /// The saves of enough polls to have listed the folder again.
    private func saves(_ watcher: inout FileWatcher) -> [Set<String>] {
        (0..<12).compactMap { _ in watcher.poll()?.files }
    }

    @Test func aFileWrittenInPlaceIsOneSave() throws {
        var watcher = try watcher()
        #expect(saves(&watcher).isEmpty)
        try "a: 22\n".write(toFile: "\(folder)/chart/values.yaml", atomically: false, encoding: .utf8)
        #expect(saves(&watcher) == [["chart/values.yaml"]])
    }

    @Test func aRenameOverItCountsEvenWithTheSameSizeAndTime() throws {
        let (file, other) = ("\(folder)/chart/values.yaml", "\(program.scratch)/new")
        try Data("a: 2\n".utf8).write(to: URL(filePath: other))
        for path in [file, other] {
            try files.setAttributes([.modificationDate: Date(timeIntervalSince1970: 1e9)], ofItemAtPath: path)
        }
        var watcher = try watcher()
        #expect(rename(other, file) == 0)
        #expect(saves(&watcher) == [["chart/values.yaml"]])
    }

    @Test func aFileThatIsMovedAwayAndWrittenAgainIsOneSave() throws {
        var watcher = try watcher()
        try files.moveItem(atPath: "\(folder)/iac/vault.tf", toPath: "\(folder)/iac/vault.tf~")
        #expect(watcher.poll() == nil)
        try program.write(["iac/vault.tf": "# another\n"])
        #expect(saves(&watcher) == [["iac/vault.tf"]])
    }

    @Test func filesSavedTogetherComeTogether() throws {
        var watcher = try watcher()
        try program.write(["chart/values.yaml": "a: 2\n"])
        #expect(watcher.poll() == nil)
        try program.write(["chart/templates/new.yaml": "b: 1\n"])
        try files.removeItem(atPath: "\(folder)/iac/vault.tf")
        #expect(saves(&watcher) == [["chart/values.yaml", "chart/templates/new.yaml", "iac/vault.tf"]])
    }

    @Test func aNewFileAndANewModeAreSaves() throws {
        var watcher = try watcher()
        try program.write(["hooks/new.sh": "true\n"])
        #expect(saves(&watcher) == [["hooks/new.sh"]])
        try files.setAttributes([.posixPermissions: 0o755], ofItemAtPath: "\(folder)/hooks/new.sh")
        #expect(saves(&watcher) == [["hooks/new.sh"]])
    }

    @Test func whatEditorsLeaveIsNoSave() throws {
        var watcher = try watcher()
        for name in [
            ".values.yaml.swp", ".values.yaml.swx", "values.yaml~", "#values.yaml#", ".#values.yaml", "4913",
            "values.yaml___jb_tmp___", "__pycache__/erp.pyc",
        ] {
            try program.write(["chart/\(name)": "x"])
        }
        #expect(saves(&watcher).isEmpty)
        try program.write(["chart/.helmignore": "x"])
        #expect(saves(&watcher) == [["chart/.helmignore"]])
    }

    @Test func aListingThatFailsDeletesNothing() throws {
        var listings = [["chart/values.yaml", "iac/vault.tf"]]
        var watcher = try FileWatcher(folder: folder) {
            guard let listing = listings.popLast() else { throw CocoaError(.fileReadUnknown) }
            return listing
        }
        try program.write(["iac/vault.tf": "# another\n"])
        #expect(saves(&watcher) == [["iac/vault.tf"]])
    }
}
