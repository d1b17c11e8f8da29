import DrillEngine
import Evidence
import Judges

/// Records what the builds of a change's images have shown, if that leaves nothing for a lab to show.
struct JudgeBuilds: Phase {
    enum Finding {
        case failure(Objection)
        /// These files have changed, and every image is the same.
        case idle([Verdict.ChangeReport.UnappliedFile])
    }

    let cause = Verdict.Cause.check
    let change: ProfileChange
    let finding: Finding

    /// Nil if the change needs a lab.
    init?(_ change: ProfileChange) {
        guard let finding = change.buildFailure.map(Finding.failure) ?? change.idleFiles.map(Finding.idle)
        else { return nil }
        self.change = change
        self.finding = finding
    }

    func run(in lab: CaseContext, _ record: inout CaseRecord) async throws {
        record.change = change.newRecord
        record.draft.note("No machine was started.")
        switch finding {
        case .failure(let objection):
            record.change?.failure = objection
            lab.addCheck(
                .init(name: "built", holds: false, seen: objection.explanation.lines[0]), to: &record)
        case .idle(let files):
            record.change?.changesNothing = true
            // Production may get such a file in a way that the lab does not know.
            if files.contains(where: { $0.reason != nil }) { record.change?.notApplied = files }
            let seen = "each image and each chart is as it was, so there is nothing to rehearse"
            lab.addCheck(.init(name: "built", holds: true, seen: seen), to: &record)
        }
    }
}
