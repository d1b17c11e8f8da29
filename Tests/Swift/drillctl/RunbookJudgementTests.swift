import Evidence
import Judges
import Testing

@testable import DrillEngine

/// `run` and `validate` judge a section alike, before any lab is built.
@Suite struct RunbookJudgementTests {
    private static let service = "```sh\ncurl https://10.43.0.1\n```"

    @Test func aStepInTheWrongPlaceStopsEveryRun() async throws {
        let project = try await RunbookProject(
            "On pi3:\n\n```sh\nhostname\n```\n\nThen run `kubectl rollout restart deploy/erp`.",
            settings: "reading: wide")
        let refused = try await project.objections("run", "Down")
        #expect(refused.map { $0.prefix(22) } == ["CLUSTER_RECOVERY.md:3:", "CLUSTER_RECOVERY.md:9:"])
        #expect(refused.last?.contains("not played") == true)
        #expect(try await project.objections("validate") == Array(refused.prefix(1)))
    }

    @Test(arguments: 1...4) func aFindingStopsARunUnderEverySchema(schema: Int) async throws {
        let project = try await RunbookProject(schema: schema, Self.service)
        let refused = try await project.objections("run", "Down")
        #expect(refused.count == 1 && refused.first?.contains("10.43.0.1 is not a machine") == true)
        #expect(try await project.objections("validate") == refused)

    }

    @Test func aMachinesPathOnTheOperatorsSideStopsARun() async throws {
        let body = "```sh\ntail /var/log/archive.log\n```"
        let refused = try await RunbookProject(body).objections("run", "Down")
        #expect(refused.map { $0.hasSuffix("set `on: MACHINE`") } == [true])
    }

    @Test func aSectionThatIsDrilledOnlyInPartIsUnproven() async throws {
        let project = try await RunbookProject(
            "```sh\ndate\n```\n\nClick Restore.\n\nThen:\n\n```sh\nid\n```")
        let plan = try await project.plan()
        let doubts = plan.completing(CaseRecord(Verdict(drill: "Down", case: "down"))).doubts
        #expect(doubts.map(\.result) == [.unproven])
        #expect(
            doubts.first?.reason.contains("only in part; CLUSTER_RECOVERY.md: not played: line 7") == true)
        #expect(try await RunbookProject("```sh\ndate\n```\n\nThen:\n\n```sh\nid\n```").plan().doubts.isEmpty)
    }

    @Test(arguments: [
        (service, "networks: [10.43.0.0/16]"), (service, "steps: [{command: curl, accept: unknown-host}]"),
        ("```sh\nssh 203.0.113.7 date\n```", ""),
    ])
    func aSettingAnswersAFinding(_ body: String, _ settings: String) async throws {
        let project = try await RunbookProject(body, settings: settings)
        #expect(try await project.objections("validate").isEmpty)
        let ended = try await project.program.run(["run", "Down", "--profile", "shop"])
        #expect(ended.err.contains("TODO: this keeps any lab from being built"), "\(ended.err)")
    }
}
