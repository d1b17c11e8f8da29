import Evidence

/// Decides whether what keeps dying after a recovery is the section's fault.
enum CrashCheck {
    static func objections(to record: CaseRecord, filling verdict: inout Verdict) -> [Objection] {
        let crashes = record.crashes
        let complaint = "the lab did not stay healthy"
        guard crashes.dying.isEmpty else {
            let names = crashes.dying.joined(separator: ", ")
            return [
                .failed(
                    .health, "\(complaint): these keep crashing: \(names)",
                    withoutOutput: Explanation([complaint]))
            ]
        }
        let old = crashes.stillDying.map { "\($0) was already crashing before the fault" }
        if crashes.mustBeginCalm, let words = old.first {
            return [.unproven(.health, "the lab was not healthy at the start: \(words)")]
        }
        guard !record.withholdsOutput else { return [] }
        for words in old { verdict.note("The \(words). With `schema: 2` this case would be unproven.") }
        for service in crashes.down { verdict.note("The \(service) has not been started again yet.") }
        return []
    }
}
