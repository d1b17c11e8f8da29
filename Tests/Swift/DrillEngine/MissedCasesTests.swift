import Evidence
import Foundation
import Operator
import Runbooks
import Testing

@testable import DrillEngine

/// A case whose lab does not come up is unproven in the run's evidence, and not missing from it.
@Suite final class MissedCasesTests {
    private let root = FileManager.default.temporaryDirectory.appending(path: "missed-\(UUID().uuidString)")
    private let missed = MissedCases()
    private let run: EvidenceRun

    init() throws { run = try EvidenceStore(root: root).openRun(RunRecord()) }

    deinit { try? FileManager.default.removeItem(at: root) }

    private func plan(_ name: String) throws -> DrillPlan {
        let map = """
            | profile | section | drill | cases | change classes | recovery budget | loss budget | section sha256 \
            | last verdict | date | recovery |
            |---|---|---|---|---|---|---|---|---|---|---|
            | lab | Sealed | VaultSeal | one; two | vault | 10 min | 0 writes | - | - | - | - |

            """
        return DrillPlan(
            drill: "VaultSeal", caseName: name,
            section: try Runbook(text: "# R\n\n## Sealed\n\n- [AGENT] Look.\n", name: "R")
                .section(titled: "Sealed"),
            row: try RecoveryMap(text: map, name: "M").rows[0], human: .empty,
            stepDeadline: .seconds(1))
    }

    @Test func `has a verdict that says why, without secrets, and the trail verifies`() async throws {
        var blank = Verdict(drill: "", case: "")
        (blank.commit, blank.sandbox.profile) = ("c0ffee", "lab")
        try await missed.open(run, blank: blank)
        try await missed.add(
            plan("one").label, because: DrillEnding.unproven("pi2 refused hunter2hunter2"),
            redactor: Redactor(["token": "hunter2hunter2"]))

        let verdict = try #require(try VerdictList(run: run.folder).verdicts.first)
        #expect(verdict.result == .unproven && !verdict.isCutOff)
        #expect(verdict.reason.hasPrefix("no lab could be started for this case: pi2 refused "))
        #expect(!verdict.reason.contains("hunter2"))
        #expect(verdict.case == "one" && verdict.section?.title == "Sealed" && verdict.budgetSeconds == 600)
        #expect(verdict.commit == "c0ffee" && verdict.sandbox.profile == "lab")
        let trail = try EvidenceTrail(verifying: root)
        #expect(trail.cases.count == 1 && trail.problems.isEmpty)
    }

    @Test func `waits until another case has completed the run's record, and is entered once`() async throws {
        try await missed.add(plan("one").label, because: DrillEnding.unproven("no answer"), redactor: .none)
        #expect(try VerdictList(run: run.folder).verdicts.isEmpty)

        try run.update { $0.boundary = [.init(check: "routes", ok: true, seen: "none", seconds: 0)] }
        for _ in 1...2 { try await missed.open(run, blank: Verdict(drill: "", case: "")) }
        #expect(try VerdictList(run: run.folder).verdicts.map(\.case) == ["one"])
    }
}
