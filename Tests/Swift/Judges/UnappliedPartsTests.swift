import Evidence
import Testing

@testable import Judges

/// The gate lets a person approve a change with the cause `notApplied`, so that cause must hide nothing.
struct UnappliedPartsTests {
    private func verdict(
        missing miss: Verdict.ChangeReport.UnappliedFile.Miss? = nil,
        _ edit: (inout CaseRecord) -> Void = { _ in }
    ) async throws
        -> Verdict
    {
        var record = try await ReplayTests.record("apply-new-column")
        let count = try #require(record.change).fileCount
        record.change?.notApplied = (0..<count).map {
            .init("\($0).yml", because: "it has not run", miss: miss)
        }
        edit(&record)
        return Ruling.verdict(on: record)
    }

    @Test func `data that was not checked outranks a play without a host`() async throws {

        #expect(try await verdict(missing: .host).cause == .notApplied)
        let found = try await verdict(missing: .host) {
            $0.doubts.append(.unproven(.notSeen, "a table could not be read"))
        }
        #expect(found.cause == .notSeen)
    }

    @Test func `a file with a skipped play may still have taken effect`() async throws {
        #expect(try await verdict(missing: .host).change?.appliesNothing == nil)
        #expect(try await verdict().change?.appliesNothing == true)
    }

    @Test(arguments: [(true, Verdict.Result.passed), (false, .unproven)])
    func `a test that is edited with the source does not keep a release from passing`(
        isBesideImage: Bool, result: Verdict.Result
    ) async throws {
        var test = Verdict.ChangeReport.UnappliedFile("tests/test_app.py", because: "nothing deploys it")
        test.isBesideImage = isBesideImage
        let found = try await verdict {
            $0.change?.fileCount = 2
            $0.change?.notApplied = [test]
        }
        #expect(found.result == result)
        #expect(found.change?.notApplied == [test])
    }

    @Test func `the verdict keeps the digests of the plans`() async throws {
        let found = try await verdict {
            $0.draft.change = Verdict.ChangeReport()
            $0.draft.change?.planDigests = ["first"]
        }
        #expect(found.change?.planDigests == ["first"])
    }
}
