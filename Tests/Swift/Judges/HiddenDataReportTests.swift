import Evidence
import Surveys
import Testing

@testable import Judges

/// What the verdicts on the recorded charts say beside their reasons.
struct HiddenDataReportTests {
    @Test(arguments: ["charts-sub-path", "charts-claim-name"])
    func `no line calls the tables of a lost database unchanged`(name: String) async throws {
        let lines = try await Ruling.verdict(on: ReplayTests.record(name)).change?.lines ?? []
        let unchanged = lines.filter { $0.contains("unchanged") }
        #expect(unchanged.count == 1 && !unchanged.joined().contains("urls.sqlite"), "\(lines)")
    }

    @Test func `a job that copies the only table saves its database`() async throws {
        let record = try await ReplayTests.record("charts-ok-moved-mount")
        let saved = try #require(record.change?.savedAfter)
        let database = try #require(saved.parts.first { $0.label == "pi1: database shop" })
        #expect(saved.jobs(of: database).map { $0.name.hasSuffix("shop-backup") } == [true])
    }
}
