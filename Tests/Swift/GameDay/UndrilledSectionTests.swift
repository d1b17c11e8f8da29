import Evidence
import Foundation
import Runbooks
import Testing

@testable import GameDay

/// What a game day says about the sections that it has not drilled.
struct UndrilledSectionTests {
    /// The closing of a game day without cases, on 1 March, for a runbook with the sections Down and Gone.
    private func closing(waiving waivers: String, in profiles: [String] = ["lab"]) throws -> GameDayClosing {
        let head = GameDayTests.map.split(separator: "\n").prefix(2).joined(separator: "\n")
        let text = """
            \(head)
            | lab | Down | NodeKill | pi1 | recovery | 15 min | 0 writes | - | - | - | - |

            | profile | section | reason | waived until |
            |---|---|---|---|
            \(waivers)
            """
        let runbook = try Runbook(text: "## Down\n\nStart it.\n\n## Gone\n\nRestore it.\n", name: "R.md")
        let check = MapCheck(
            map: try RecoveryMap(text: text, name: "M.md"),
            runbooks: Dictionary(uniqueKeysWithValues: profiles.map { ($0, runbook) }), drills: [:],
            today: try #require(Day("2027-03-01")))
        let store = EvidenceStore(root: FileManager.default.temporaryDirectory.appending(path: "\(UUID())"))
        let state = try GameDayStart(after: nil, binding: GameDayTests.binding(), isNew: true).state
        return GameDayClosing(
            GameDayPlan([]), try GameDayBoard(state, in: store), data: [], undrilled: check.undrilled())
    }

    @Test(arguments: [
        ("| lab | Gone | later | 2027-03-01 |", "waived", "no drill until 2027-03-01"),
        ("| lab | Gone | later | 2027-02-28 |", "failed", "its waiver ended on 2027-02-28"),
        ("", "failed", "no drill, and no waiver"),
    ])
    func aSectionWithoutADrillIsListed(waiver: String, result: String, reason: String) throws {
        let closing = try closing(waiving: waiver)
        #expect(closing.lines == [["lab", "Gone", result, reason, "-"]])
        #expect(closing.allPassed == (result == "waived"))
    }

    @Test func aDrillInAnotherLabOutlastsTheWaiver() throws {
        let waivers =
            "| apps | Down | a | 2026-01-01 |\n| apps | Gone | a | 2028-01-01 |\n| lab | Gone | a | 2028-01-01 |"
        let closing = try closing(waiving: waivers, in: ["lab", "apps"])
        #expect(closing.lines[0] == ["apps", "Down", "waived", "drilled in lab", "-"] && closing.allPassed)
    }
}
