import Basics
import DNSRules
package import DrillLab
import Evidence
import Machines
package import Provisioning

extension PlanGate {
    /// Plans and judges some of its roots.
    package func check(
        _ chosen: [TofuRoot], in run: CheckRun, of profile: Profile, on testbed: Testbed
    )
        async throws
    {
        var rules = rules
        rules.mayDiffer = run.mayDiffer
        let testbed = try await profile.addingToolsForPlans(to: testbed, say: run.say)
        var reviews: [PlanReview] = []
        for root in chosen {
            rules.isApplied = !root.isPlannedOnly
            do {
                let plan = try await root.plan(in: testbed)
                reviews.append(try await record(plan, of: root, by: rules, in: run))
            } catch let failure as TofuRoot.NoPlan {
                await run.record(
                    "\(root.path): tofu makes a plan", holds: false, seen: failure.reason.asQuote)
            }
        }
        guard reviews.count == roots.count, !rules.protected.isEmpty else { return }
        // A misspelt pattern would protect nothing, unnoticed.
        let patterns = rules.protected.map(\.text)
        let unmatched = patterns.filter { pattern in reviews.allSatisfy { $0.unmatched.contains(pattern) } }
        await run.record(
            "each protected pattern matches a resource", holds: unmatched.isEmpty,
            seen: unmatched.isEmpty
                ? patterns.joined(separator: ", ")
                : "no root has \(unmatched.joined(separator: ", ")), in its code or its state")
    }

    private func record(_ plan: TofuPlan, of root: TofuRoot, by rules: PlanRules, in run: CheckRun)
        async throws -> PlanReview
    {
        let existing = plan.changes.count { $0.before != nil }
        guard existing > 0 else {
            throw DrillError(
                "\(root.state) has no resource, so no deletion could show in the plan of \(root.path)",
                next: "name the state that this root has in the sandbox")
        }
        let review = rules.review(plan)
        await run.record(
            "\(root.path): tofu makes a plan", holds: true,
            seen: "\(review.summary); \(existing) in \(root.state)")
        for check in review.checks {
            await run.record("\(root.path): \(check.name)", holds: check.holds, seen: check.seen)
        }
        await run.amend(review.describe)
        for change in review.changes where root.isPlannedOnly && review.passes && change.action == .create {
            await run.note("Until \(root.state) has \(change.address), no plan can show its deletion.")
        }
        return review
    }
}
