import Evidence
import Testing

@testable import Judges
@testable import Surveys

/// The counter that a Git server raises for a new repository.
struct NewRepositoryTests {
    /// The verdict on the recorded section, if a cell of Gitea's only user had another value before it.
    private func verdict(withOther column: String) async throws -> Verdict {
        var record = try await ReplayTests.record("canary-right")
        let survey = try #require(record.survey)
        var before = survey.before
        let user = try #require(before.items.firstIndex { $0.kind == .table && $0.name == "\"user\"" })
        let offset = try #require(before.items[user].columns?.firstIndex(of: column))
        before.items[user].cells?.values[offset] = 1
        var edited = SurveyRecord(before: before, plainRuns: survey.plainRuns)
        edited.origins = survey.origins
        edited.readings = survey.readings
        record.survey = edited
        return Ruling.verdict(on: record)
    }

    @Test func `it is no overwritten data`() async throws {
        let found = Ruling.verdict(on: try await ReplayTests.record("canary-right"))
        #expect(found.result == .passed, "\(found.reason)")
        #expect(found.change?.restoringDrills.isEmpty == true, "the gate would require these drills")
    }

    @Test(arguments: ["passwd", "num_repos"])
    func `it excuses no other cell, and no other number`(column: String) async throws {
        let found = try await verdict(withOther: column)
        #expect(found.result == .failed && found.reason.contains(column), "\(found.reason)")
    }
}
