import Evidence

/// Checks that no service keeps crashing after a recovery.
///
/// The section is not blamed for crashes that began earlier.
enum CrashCheck {
    static func objections(to record: CaseRecord, filling verdict: inout Verdict) -> [Objection] {
        let crashes = record.crashes
        let newCrashes = crashes.dying
        if !newCrashes.isEmpty { return [objection(toNewCrashes: newCrashes)] }
        if let service = crashes.stillDying.first {
            let words = "\(service) was already crashing before the fault"
            return [.unproven(.health, "the lab was not healthy at the start: \(words)")]
        }
        // These notes quote the output of crashed services, which may contain production's data.
        if !record.withholdsOutput {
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
