import DrillKit
import Foundation

/// Uses what Scripts/dev/api-allowed/f6080b7.txt lists through `import DrillKit` alone, as a program of the first release does.
func useMovedNames(plan: DrillPlan, draft: VerdictDraft, roll: SandboxRoll, host: HostReport) async throws
    -> [Any]
{
    let checks: [HostCheck] = host.checks
    let checkout = try Checkout(from: "/", environment: [:])
    let commit = await Commit(of: checkout)
    let way = WayIn(folder: checkout.path)
    let runs = [CurrentRun.on]
    return [
        checkout.recoveryMap, commit.id, plan.caseName, draft, roll.entries, runs,
        DrillEnding.failed("").description, DrillError("", lastSeen: "", next: "").what,
        checks, host.isGood, host.remedies,
        way?.machines as Any, way?.command([], terminal: nil) as Any,
    ]
}
