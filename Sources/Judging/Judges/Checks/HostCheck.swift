import Basics
import Evidence
import Findings

/// Finds that the host has slept, has paused the case, or has stopped a machine.
///
/// Such a case proves nothing, even if all else is well.
struct HostCheck: Check {
    private struct Disturbance: CaseFinding {
        let words: Explanation

        let subject = "this host"
        let aspect = Verdict.Cause.host
        let isCertain = false
    }

    /// A host that is short of memory or disk time can stall a program for a few seconds, which only gets a note.
    private static let longPause = 10.0

    private let host: HostRecord

    init?(_ judged: JudgedCase) { host = judged.record.host }

    var findings: [any CaseFinding] {
        if host.stop != nil || host.slept != nil, let problem = host.problem {
            return [Disturbance(words: Explanation([problem]))]
        }
        guard let pause = host.longestPause, pause >= Self.longPause else { return [] }
        let fact = "this run was paused for \(pause.asTime), so its times do not count"
        return [Disturbance(words: Explanation([fact], next: "Run the case again."))]
    }

    func report(in verdict: inout Verdict) {
        guard let pause = host.longestPause else { return }
        verdict.note("This run was paused for \(pause.asTime). Its times may contain that pause.")
    }
}
