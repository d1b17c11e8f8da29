import DrillManifest
import Evidence
import Foundation
import Testing

@testable import Judges
@testable import Surveys

struct NotShownTests {
    @Test func `a pass names the lines whose commands have failed`() async throws {
        var record = try await ReplayTests.record("right-database")
        #expect(!Ruling.verdict(on: record).reason.contains("not shown"))
        record.section.failedLines = [12, 31, 12]
        let found = Ruling.verdict(on: record)
        #expect(found.result == .passed)
        #expect(
            found.reason.hasSuffix("not shown that the commands which failed are right (line 12, line 31)"))
    }

    @Test(arguments: [("charts-ok-tag", true), ("charts-ok-env", false)])
    func `a new tag of an own image passes, and the reason says that no registry was asked`(
        name: String, isNew: Bool
    ) async throws {
        var record = try await ReplayTests.record(name)
        record.change?.ignored = IgnoredRecord(IgnoredFields([:]), ownImages: ["git.acme.test/acme/links"])
        let found = Ruling.verdict(on: record)
        #expect(found.result == .passed)
        #expect(
            found.reason.contains("; it is not shown that your registry has ") == isNew, "\(found.reason)")
    }

    @Test(arguments: [("left-policy-by-hand", true), ("right-database", false)])
    func `a section that uses the stand-in for Vault's pod has not shown its name`(name: String, isUsed: Bool)
        async throws
    {
        var record = try await ReplayTests.record(name)
        record.draft.sandbox.substitutions.append(
            .init(component: ParityManifest.Component.vaultsPod.component, standIn: nil, reason: ""))
        let found = Ruling.verdict(on: record)
        #expect(found.result == .passed)
        #expect(found.reason.hasSuffix("that Vault's pod has the name in the section") == isUsed)
    }

    @Test(
        arguments: [
            (false, false, .unproven, "reviewer token of auth/kubernetes/config will end"),
            (
                false, true, .passed,
                "it is not shown that the reviewer token of auth/kubernetes/config never ends"
            ),
            (true, false, .passed, nil),
        ] as [(Bool, Bool, Verdict.Result, String?)])
    func `a new reviewer token is unproven if no token of the cluster lasts`(
        wasSet: Bool, hasLastingToken: Bool, result: Verdict.Result, words: String?
    ) async throws {
        var record = try await ReplayTests.record("charts-ok-env")
        let recorded = try #require(record.survey)
        let setting = #""setting token_reviewer_jwt_set":"#
        let text = try String(decoding: JSONEncoder().encode(recorded), as: UTF8.self)
            .replacing(#"\#(setting)"true""#, with: #"\#(setting)"\#(wasSet)""#)
        var survey = try JSONDecoder().decode(SurveyRecord.self, from: Data(text.utf8))
        let token = LabSurvey.Item(
            .secret, "tools/reviewer", in: "kubernetes", states: ["has key namespace", "has key token"])
        survey.readings = recorded.readings.map { old in
            var after = old.after
            if hasLastingToken { after.items.append(token) }
            return .init(after, length: old.length, wait: old.wait)
        }
        record.survey = survey
        let found = Ruling.verdict(on: record)
        #expect(found.result == result, "\(found.reason)")
        #expect(found.reason.contains(words ?? "reviewer") == (words != nil), "\(found.reason)")
    }
}
