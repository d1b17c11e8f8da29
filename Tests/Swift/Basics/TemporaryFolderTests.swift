import Foundation
import Testing

@testable import Basics

struct TemporaryFolderTests {
    @Test func onlyAFolderThatNoProcessHoldsIsALeftover() throws {
        let parent = try TemporaryFolder()
        defer { parent.remove() }
        let files = FileManager.default
        let running = try TemporaryFolder(in: parent.path)
        let killed = "\(parent.path)/drillctl-tmp-killed"
        try files.createDirectory(atPath: "\(killed)/project", withIntermediateDirectories: true)
        try files.createDirectory(atPath: "\(parent.path)/foreign/data", withIntermediateDirectories: true)
        try files.createSymbolicLink(
            atPath: "\(parent.path)/drillctl-tmp-link", withDestinationPath: "foreign")

        #expect(TemporaryFolder.removeLeftovers(in: parent.path).removed == [killed])
        running.remove()
        #expect(
            try files.subpathsOfDirectory(atPath: parent.path).sorted() == [
                "drillctl-tmp-link", "foreign", "foreign/data",
            ])
    }

    @Test func aNewFolderSurvivesCommandsThatStartAtTheSameTime() throws {
        let parent = try TemporaryFolder()
        defer { parent.remove() }
        DispatchQueue.concurrentPerform(iterations: 400) { _ in
            let folder = try? TemporaryFolder(in: parent.path)
            _ = TemporaryFolder.removeLeftovers(in: parent.path)
            #expect(FileManager.default.fileExists(atPath: folder?.path ?? ""))
            folder?.remove()
        }
    }
}
