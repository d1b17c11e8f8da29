import Basics
import DrillEngine
import Evidence
import Judges

/// Prints what the change has done so far, by the same ruling as the verdict.
struct EarlyAnswer: Phase {
    let cause = Verdict.Cause.check
    /// The checks that are still to come, in words.
    let open: [String]

    func run(in lab: CaseContext, _ record: inout CaseRecord) async throws {
        guard record.survey?.readings.isEmpty == false, record.draft.badNight == nil else { return }
        let pages = record.answers == nil ? ["the pages"] : []
        lab.announce(
            Ruling.verdict(on: record).effectsSoFar
                + ["this is no verdict yet; still to check: \((pages + open + ["the visit"]).inWords)"])
    }
}
