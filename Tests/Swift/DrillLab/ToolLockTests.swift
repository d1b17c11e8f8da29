import DrillManifest
import Foundation
import Testing

@testable import DrillLab
@testable import FaultsAndProbes
@testable import PinnedTools
@testable import Provisioning

struct ToolLockTests {
    @Test func `a profile without tools gets no file, which would make its tree dirty`() throws {
        let fixture = try ProfileFixture()
        var lock = try ToolLock(in: fixture.folder.path)
        #expect(try !lock.admit([:], on: "linux-64"))
        #expect(!FileManager.default.fileExists(atPath: "\(fixture.folder.path)/tools.lock"))
    }

    @Test func pinsTheFirstDownloadAndRefusesAnother() throws {
        let fixture = try ProfileFixture()
        let first = ["jq=1.7": ToolLock.Pin(build: "h1_0", sha256: "aa")]
        var lock = try ToolLock(in: fixture.folder.path)
        try lock.admit(first, on: "linux-64")

        var again = try ToolLock(in: fixture.folder.path)
        let other = ["jq=1.7": ToolLock.Pin(build: "h1_0", sha256: "bb")]
        let error = #expect(throws: DrillError.self) { try again.admit(other, on: "linux-64") }
        #expect(error?.what.hasPrefix("jq=1.7 is not the package that") == true)
        try again.admit(other, on: "linux-aarch64")
        #expect(try ToolLock(in: fixture.folder.path).pins == ["linux-64": first, "linux-aarch64": other])
    }
}
