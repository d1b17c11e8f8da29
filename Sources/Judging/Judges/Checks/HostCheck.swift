import Basics
import Evidence
import Findings

/// Finds that the host has slept, or has stopped a machine.
///
/// Such a case proves nothing, even if all else is well.
struct HostCheck: Check {
    private struct Disturbance: CaseFinding {
        let words: Explanation

        let subject = "this host"
        let aspect = Verdict.Cause.host
        let isCertain = false
    }

    let findings: [any CaseFinding]

    init?(_ judged: JudgedCase) {
        let host = judged.record.host
        guard host.stop != nil || host.slept != nil, let problem = host.problem else { return nil }
        findings = [Disturbance(words: Explanation([problem]))]
    }
}
