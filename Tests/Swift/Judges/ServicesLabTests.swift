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

    @Test func `a new job that never runs is harm, and what the lab cannot try is unproven`() async throws {
        let effects = try await replay("untried").change?.effects ?? []
        #expect(effects.filter { $0.kind == .lost }.map(\.what) == ["box: job date"])
        #expect(effects.filter { $0.kind == .notSeen }.map(\.what) == ["box: UDP ports", "box: job curl"])
        #expect(try await replay("untried") { $0.rules?.mayDiffer = ["box: job date"] }.result == .unproven)
        let declared = try await replay("untried") { $0.rules?.mayDiffer = ["box: job *", "box: UDP ports"] }
        #expect(declared.result == .passed, "\(declared.reason)")
    }

    @Test func `a new account takes one line, with its groups`() async throws {
        let lines = try await replay("retired").change?.lines ?? []
        #expect(lines.contains { $0.contains("box: account ann") && $0.contains("in group sudo") })
        #expect(!lines.contains { $0.contains(/\/etc\/(passwd|group|g?shadow|sub[ug]id)/) })
    }
}
