import DrillEngine
import DrillRunner
import Testing

@testable import DrillLab
@testable import FaultsAndProbes
@testable import Provisioning

/// `swift test` must not be green with a selection that drills nothing.
struct SelectionTests {
    /// The error for an empty suite in a profile that has NodeKill, beside one that has BadCommit.
    private func error(for suite: String, filters: [String], cases: [String] = []) throws -> String? {
        let fixture = try ProfileFixture()
        let (own, other) = try (fixture.load(), fixture.load(replacing: "NodeKill", with: "BadCommit"))
        do {
            try Selection(cases: cases).refuseEmpty(suite, filters: filters, of: own) { [own, other] }
            return nil
        } catch { return "\(error)" }
    }

    @Test func `a case that does not exist is refused with those that do`() throws {
        #expect(try error(for: "NodeKill", filters: ["NodeKill"], cases: ["bd"])?.contains("db") == true)
    }

    @Test func `a suite of another profile is refused with that profile`() throws {
        #expect(try error(for: "BadCommit", filters: ["BadCommit"])?.contains("DRILL_PROFILE=shop") == true)
    }

    @Test(arguments: [[], ["Drills"], ["BadCommit|NodeKill"], ["BadCommit", #"^Drills\.NodeKill/"#]])
    func `it is passed over where something else is drilled`(filters: [String]) throws {
        #expect(try error(for: "BadCommit", filters: filters) == nil)
    }
}
