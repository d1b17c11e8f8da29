import Evidence

/// Checks that no service keeps crashing after a recovery.
///
/// The section is not blamed for crashes that began earlier.
enum CrashCheck {
    static func objections(to record: CaseRecord, filling verdict: inout Verdict) -> [Objection] {
        let crashes = record.crashes
        let newCrashes = crashes.dying
        if !newCrashes.isEmpty { return [objection(toNewCrashes: newCrashes)] }
        let olderCrashes = crashes.stillDying.map { "\($0) was already crashing before the fault" }
        if crashes.mustBeginCalm, let words = olderCrashes.first {
            return [.unproven(.health, "the lab was not healthy at the start: \(words)")]
        }
        // These notes quote the output of crashed services, which may contain production's data.
        if !record.withholdsOutput {
            for words in olderCrashes {
                verdict.note("The \(words). With `schema: 2` this case would be unproven.")
            }
            let crashedAndNotRestarted = crashes.down
            for service in crashedAndNotRestarted {
                verdict.note("The \(service) has not been started again yet.")
            }
        }
        return []
    }

    private static func objection(toNewCrashes services: [String]) -> Objection {
        let complaint = "the lab did not stay healthy"
        let names = services.joined(separator: ", ")
        return .failed(
            .health, "\(complaint): these keep crashing: \(names)", withoutOutput: Explanation([complaint]))
    }
}
