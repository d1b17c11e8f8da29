import DrillManifest
import Evidence
import Surveys
import Testing

@testable import Judges

/// Judges recorded changes again, with other declarations or another base.
struct ChangeCheckTests {
    private func replay(_ name: String, _ edit: (inout CaseRecord) throws -> Void = { _ in }) async throws
        -> Verdict
    {
        var record = try await ReplayTests.record("apply-\(name)")
        try edit(&record)
        return Ruling.verdict(on: record)
    }

    @Test func `a declaration allows only the loss that it names`() async throws {
        let found = try await replay("cascade") { $0.rules?.mayDiffer = ["office: table customers"] }
        #expect(
            found.said == "failed: data is lost; office: table invoices (books): 500 of 2,000 rows are gone")
        #expect(
            try await replay("empty-dump") { $0.rules?.mayDiffer = ["office: database books"] }.cause
                == .backup)
    }

    @Test(arguments: ["cascade", "empty-column", "new-key", "new-path", "cron-replaced"])
    func `the entries that a verdict prints are enough, and are recorded`(name: String) async throws {
        let advice = try #require(await replay(name).advice?.first)
        let entries = advice.matches(of: /--may-differ '(.*?)'/).map { String($0.1) }
        let found = try await replay(name) { $0.rules?.mayDiffer = entries }
        #expect(found.result == .passed, "\(found.reason)")
        #expect(found.change?.mayDiffer == entries && found.change?.count(of: .declared) == entries.count)
    }

    @Test(arguments: [(0, Verdict.Result.passed), (1, .failed)])
    func `a failed boot is not blamed on the change if the base fails in the same way`(
        fewer: Int, result: Verdict.Result
    ) async throws {
        let found = try await replay("next-boot") { record in
            var base = QuietRun(.plain(restarts: true), failure: "nginx is down")
            base.failedAtBoot = record.change?.failedAtBoot.map { Set($0.dropFirst(fewer)) }
            record.survey?.plainRuns[1] = base
        }
        #expect(found.result == result)
        #expect(
            (found.notes?.joined().contains("does not survive a boot even without") == true)
                == (result == .passed))
    }

    @Test func `what the base has not saved either is no loss`() async throws {
        let found = try await replay("empty-dump") { record in
            let saved = record.change?.savedAfter
            record.change?.savedBefore = saved
        }
        #expect(found.result == .passed)
    }

    @Test(arguments: [
        ("new-column", true), ("new-release", true), ("moved-backup", true), ("next-boot", false),
    ])
    func `a change of data, of its service or of its job asks for the drill that restores it`(
        name: String, isAsked: Bool
    ) async throws {
        let change = try #require(try await replay(name).change)
        #expect(change.restoringDrills.map(\.key) == (isAsked ? ["RestoreTheBooks"] : []))
        #expect(change.drillsOfUntouchedData == (isAsked ? nil : ["RestoreTheBooks"]))
    }

    @Test(arguments: [
        ("ok-page", false, true), ("ok-new-tag", false, true), ("ok-page", true, false),
        ("ok-new-tag", true, false), ("ok-column", false, false), ("with-annotation", false, false),
    ])
    func `a release touches the data that it alters or backs up, whatever its tag is`(
        name: String, backsUp: Bool, isUntouched: Bool
    ) async throws {
        var record = try await ReplayTests.record("release-\(name)")
        if !backsUp {
            // As if the backup had an image of its own.
            record.change?.usersOfImages?.removeAll { $0.hasPrefix("CronJob ") }
            let survey = try #require(record.survey)
            let reading = survey.readings[0]
            var after = reading.after
            after.items.removeAll { $0.name.hasSuffix("-backup") }
            after.items += survey.before.items.filter { $0.name.hasSuffix("-backup") }
            record.survey?.readings = [.init(after, length: reading.length, wait: reading.wait)]
        }
        var database = Targets()
        database.databases["pi1"] = ["shop"]
        var machine = Targets()
        machine.machines = ["pi1"]
        let drills = ["DatabaseDrop": database, "Rebuild": machine, "PowerCut": Targets()]
        let summary = try #require(JudgedCase(record).summary)
        #expect(summary.drillsOfUntouchedData(among: drills) == (isUntouched ? ["DatabaseDrop"] : nil))

        record.change?.hooksLeftOut = HooksLeftOut(["shop": ["Job migrate"]])
        #expect(try #require(JudgedCase(record).summary).drillsOfUntouchedData(among: drills) == nil)
    }
}
