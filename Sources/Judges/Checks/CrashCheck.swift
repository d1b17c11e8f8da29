import Evidence

/// Checks that no service keeps crashing after a recovery.
///
/// The section is not blamed for crashes that began earlier.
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
        let earlierCrashes = crashes.stillDying.map { "\($0) was already crashing before the fault" }
        if crashes.mustBeginCalm, let words = earlierCrashes.first {
            return [.unproven(.health, "the lab was not healthy at the start: \(words)")]
        }
        // The notes below describe crashes in the lab's own words, which could quote a real backup.
        guard !record.withholdsOutput else { return [] }
        for words in earlierCrashes {
            verdict.note("The \(words). With `schema: 2` this case would be unproven.")
        }
        for service in crashes.down { verdict.note("The \(service) has not been started again yet.") }
        return []
    }
}
