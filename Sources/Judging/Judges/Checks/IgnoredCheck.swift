import Basics
import Evidence

/// Makes a change unproven if it changes something that the lab ignores, or that only a stand-in accepts.
enum IgnoredCheck: Check {
    /// Lists such objects among the files that were not applied, so that the gate asks for an approval of each.
    static func result(of judged: JudgedCase, filling verdict: inout Verdict) -> CheckResult {
        let objects = judged.record.change?.ignored?.changes(in: judged.record.survey) ?? []
        // The gate asks for the approval with the plain case.
        guard verdict.badNight == nil else { return CheckResult() }
        let harmless = judged.record.change?.ignored?.harmlessChanges(in: judged.record.survey) ?? []
        if !harmless.isEmpty {
            let words = harmless.map { "\($0.path) (\($0.reason ?? ""))" }
            verdict.noteOnce("These edits had no effect in the lab, and take nothing away: \(words.inWords).")
        }
        guard !objects.isEmpty else { return CheckResult() }
        verdict.change?.notApplied += objects
        let explanation = Explanation(
            ["the lab cannot show what this change does in production"]
                + objects.map { "\($0.path): \($0.reason ?? "")" },
            next: "Check this part yourself. `drillctl gate` then asks for your approval.")
        return CheckResult(objections: [.unproven(.notApplied, explanation)])
    }
}
