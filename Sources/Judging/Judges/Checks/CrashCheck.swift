import Basics
import Evidence
import Findings

/// Checks that no service keeps crashing after a recovery.
struct CrashCheck: Check {
    private struct Crash: CaseFinding {
        /// The service and its last crash.
        let subject: String
        /// False if it crashed before the fault too, since the lab was then not healthy at the start.
        let isCertain: Bool

        let aspect = Verdict.Cause.health
        let isFinal = true
        var words: Explanation { Explanation([subject]) }

        static func wording(of crashes: [Self], in judged: JudgedCase) -> Wording {
            guard crashes[0].isCertain else {
                return Wording(
                    explanation:
                        "the lab was not healthy at the start: \(crashes[0].subject) was already crashing before the fault"
                )
            }
            let names = crashes.map(\.subject).joined(separator: ", ")
            return Wording(
                explanation: "the lab did not stay healthy: these keep crashing: \(names)",
                withoutOutput: "the lab did not stay healthy")
        }
    }

    private let record: CaseRecord

    init?(_ judged: JudgedCase) {
        guard judged.record.isDrill else { return nil }
        record = judged.record
    }

    var findings: [any CaseFinding] {
        record.crashes.dying.map { Crash(subject: $0, isCertain: true) }
            + record.crashes.stillDying.map { Crash(subject: $0, isCertain: false) }
    }

    func report(in verdict: inout Verdict) {
        // These notes quote the output of crashed services, which may contain production's data.
        guard findings.isEmpty, !record.withholdsOutput else { return }
        for service in record.crashes.down { verdict.note("The \(service) has not been started again yet.") }
    }
}
