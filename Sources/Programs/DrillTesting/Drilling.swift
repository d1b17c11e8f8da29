package import DrillKit
package import Evidence
import Foundation
import Machines
package import Testing

/// Runs one case of profile `lab` in a freshly restored lab and records its verdict as the test's result.
///
/// The body calls the drill's methods in their order. Verdict and journal are attached to the test and written to
/// `evidence/`. Any verdict but passed fails the test with the verdict's reason.
package func drill(
    _ name: String, case caseName: String, sourceLocation: SourceLocation = #_sourceLocation,
    _ body: @Sendable (Drill) async throws -> Void
) async throws {
    let verdict = try await take(name, case: caseName, into: .verdicts, body)
    if verdict.result != .passed {
        Issue.record("\(verdict.result.rawValue): \(verdict.reason)", sourceLocation: sourceLocation)
    }
}

/// Runs a drill in which something was changed on purpose, for controls: they expect it not to pass.
///
/// Any verdict is returned, and none fails the test. The evidence is kept apart, under `controls/`, because a control
/// says something about the drill and not about the runbook.
package func rehearse(
    _ name: String, case caseName: String, control: String, adjust: (inout DrillPlan) -> Void,
    _ body: @Sendable (Drill) async throws -> Void
) async throws -> Verdict {
    try await take(
        name, case: "\(caseName) - \(control)", into: .controls, adjust: adjust, body)
}

private func take(
    _ name: String, case label: String, into shelf: EvidenceShelf,
    adjust: (inout DrillPlan) -> Void = { _ in }, _ body: @Sendable (Drill) async throws -> Void
) async throws -> Verdict {
    let bench = try LabBench.ofThisTest()
    var plan = try await bench.workshop.environment.judgedPlan(drill: name, case: label)
    plan.say = Workshop.announce
    adjust(&plan)
    let (verdict, evidence) = try await bench.workshop.fixture(bench.checkpoint).inFreshLab(
        plan.label, in: .on(shelf)
    ) {
        try await Drill.run(plan, on: $0, draft: $1, body)
    }
    try attach(evidence)
    return verdict
}

func attach(_ evidence: EvidenceCase) throws {
    let ledger = evidence.folder.appending(path: CaseFiles.ledger)
    let files = FileManager.default.fileExists(atPath: ledger.path) ? [ledger] : []
    for file in [evidence.verdictFile, evidence.journal.url] + files {
        let name = (evidence.folder.pathComponents.suffix(2) + [file.lastPathComponent]).joined(
            separator: "-")
        Attachment.record(Array(try Data(contentsOf: file)), named: name)
    }
}
