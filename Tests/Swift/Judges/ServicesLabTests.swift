import Evidence
import Surveys
import Testing

@testable import Judges

/// What the verdicts on the changes of the lab `services` say, and what they leave out.
struct ServicesLabTests {
    private func replay(_ name: String, _ edit: (inout CaseRecord) throws -> Void = { _ in }) async throws
        -> Verdict
    {
        var record = try await ReplayTests.record("services-\(name)")
        try edit(&record)
        return Ruling.verdict(on: record)
    }

    @Test func `a script whose daemon has died is not called removed`() async throws {
        let lines = try await replay("three-die").change?.lines.filter { $0.contains("unit beacon") }
        #expect(lines?.count == 1 && lines?.first?.contains("no longer runs") == true)
    }

    @Test func `an old job is no suspect if only its settings have changed`() async throws {
        func warns(_ edit: (inout CaseRecord) throws -> Void) async throws -> Bool {
            try await replay("warnings", edit).warnings?.contains { $0.contains("may delete old files") }
                == true
        }
        #expect(try await !warns { _ in })
        let ofEditedProgram = try await warns { record in
            for index in try #require(record.change?.savedAfter?.jobs).indices {
                record.change?.savedAfter?.jobs[index].runsChangedProgram = true
            }
        }
        let ofOtherFolder = try await warns { record in
            for index in try #require(record.change?.savedBefore?.jobs).indices {
                record.change?.savedBefore?.jobs[index].visitedParts = []
            }
        }
        #expect(ofEditedProgram && ofOtherFolder)
    }

    @Test func `the closed port is the first warning`() async throws {
        #expect(try await replay("warnings").warnings?.first?.hasPrefix("The firewall of box") == true)
    }

    @Test func `a retired service and programs that end well cause no warning`() async throws {
        #expect(try await replay("retired").warnings == nil)
    }

    @Test func `a new account takes one line, with its groups`() async throws {
        let lines = try await replay("retired").change?.lines ?? []
        #expect(lines.contains { $0.contains("box: account ann") && $0.contains("in group sudo") })
        #expect(!lines.contains { $0.contains(/\/etc\/(passwd|group|g?shadow|sub[ug]id)/) })
    }
}
