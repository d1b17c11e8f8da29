import DrillManifest
import Foundation
import Testing

/// The project as the base of a change has it.
struct BaseRevisionTests {
    @Test func `has the commit's files, and lists what the working tree has changed`() async throws {
        let repository = try UsersRepository()
        try await repository.initialize()
        try repository.commit()
        try repository.shell("git tag base; git mv hosts.ini moved.ini")
        try repository.commit()
        try repository.shell("echo edited >site.yml; echo new >'new file'; echo TOKEN=other >.env")

        let base = try BaseRevision("base", of: Checkout(path: repository.path))
        #expect(base.changed == ["hosts.ini", "moved.ini", "new file", "site.yml"])
        #expect(base.checkout.kind == .repository)
        let files = try WorkingTree(of: base.checkout.path).paths
        #expect(files.contains("hosts.ini") && !files.contains("moved.ini") && !files.contains(".env"))
        #expect(
            try String(contentsOfFile: "\(base.checkout.path)/site.yml", encoding: .utf8)
                == UsersRepository.lab["site.yml"])

        base.remove()
        #expect(!FileManager.default.fileExists(atPath: base.checkout.path))
        #expect(try repository.text("site.yml") == "edited\n")
    }

    @Test(arguments: ["nowhere", "--all"])
    func `names a revision that is not there`(revision: String) throws {
        let repository = try UsersRepository()
        try repository.commit()
        let error = #expect(throws: DrillError.self) {
            try BaseRevision(revision, of: Checkout(path: repository.path))
        }
        #expect(error?.what.hasPrefix("there is no commit \(revision)") == true)
    }
}
