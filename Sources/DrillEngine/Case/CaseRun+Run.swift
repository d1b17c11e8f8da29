public import Evidence
import Runbooks

extension CaseRun {
    /// Runs one case of a drill and writes its verdict, whatever happens on the way.
    ///
    /// `body` calls the drill's methods in their order. An unproven verdict is written before that, so that a case
    /// which is cut off has one too; the final verdict replaces it. If the draft was refused, `body` is not called and
    /// the case is unproven. If it does not pass, its journal gets the logs that may explain why.
    public static func run(
        _ plan: DrillPlan, on system: any SystemUnderTest, draft: VerdictDraft,
        _ body: @Sendable (CaseRun) async throws -> Void
    ) async throws -> (verdict: Verdict, evidence: EvidenceCase) {
        let frame = try CaseFrame(plan.naming(draft.verdict), on: system, draft: draft)
        var tried = plan
        if let search = draft.search { tried.variant?.afterStep = search.untried.first }
        let drill = try CaseRun(
            system: system, plan: tried, in: frame, draft: draft,
            as: plan.variant?.kind == .struckTwice ? .second : .only)
        let ending = await frame.attempt { try await body(drill) }
        await drill.stopProbing()
        if ending != nil { await drill.readBackWhatAnswers() }
        await drill.clients.abandon()
        let breaks = await drill.breaks
        return try await frame.finish(
            after: drill.withholdOutput(after: ending), keepingLogs: !drill.withholdsOutput
        ) {
            await plan.namingVariant(in: drill.course.verdict(drill.verdict, after: $0), after: breaks)
        } review: { verdict in
            guard
                let search = draft.search?.next(after: verdict)
                    ?? BreakSearch(
                        after: verdict, breaks: breaks, among: plan.section.steps.count, in: frame.evidence)
            else { return draft.search?.concluding(verdict) ?? verdict }
            drill.say("\(verdict.result.rawValue): \(verdict.reason)")
            drill.say("looking for the step after which starting over fails, in a fresh sandbox")
            try frame.evidence.discard()
            throw search
        }
    }
}
