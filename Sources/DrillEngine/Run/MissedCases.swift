import Evidence

/// The cases of a run that got no lab to work in, because it did not come up or could not be inspected.
///
/// Each such case is recorded as unproven. Otherwise it would be missing from all tables, and the run would look as if
/// every case had passed.
///
/// `run.json` cannot be changed once a case has begun, and some of its fields can only be read from a running lab. So
/// the missed cases are written only after another case has got a lab. If no case gets one, the run has no verdicts.
actor MissedCases {
    private struct Missed {
        let label: CaseLabel
        let reason: String
        let redactor: Redactor
        let moment = Timestamp.now
    }

    private var waiting: [Missed] = []
    /// The run's evidence and the verdict fields that all cases share; nil until some case has got a lab.
    private var ready: (run: EvidenceRun, blank: Verdict)?

    /// Records a case that got no lab; its verdict is written as soon as the run's record is complete.
    ///
    /// - Throws: `EvidenceError` if the verdict cannot be written.
    func add(_ label: CaseLabel, because error: any Error, redactor: Redactor) throws {
        waiting.append(
            Missed(
                label: label, reason: "no lab could be started for this case: \(error)", redactor: redactor))
        try enterWaiting()
    }

    /// Marks the run's record as complete, and writes the verdicts of the cases that have waited for it.
    ///
    /// - Parameter blank: A verdict with the fields that all verdicts of the run share.
    /// - Throws: `EvidenceError` if a verdict cannot be written.
    func open(_ run: EvidenceRun, blank: Verdict) throws {
        ready = (run, blank)
        try enterWaiting()
    }

    private func enterWaiting() throws {
        guard let (run, blank) = ready else { return }
        while let one = waiting.popLast() {
            var verdict = one.label.naming(blank)
            verdict.started = one.moment
            verdict.finished = one.moment
            verdict.result = .unproven
            verdict.reason = one.reason
            verdict.cause = .start
            try run.beginCase(verdict, redactor: one.redactor).finish(verdict)
        }
    }
}
