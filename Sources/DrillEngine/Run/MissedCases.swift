import Evidence

/// The cases of a run that could not begin, because their lab did not start or could not be inspected.
///
/// Each such case is recorded as unproven. Otherwise it would be missing from all tables, and the run would look as if
/// every case had passed.
///
/// The run's record, `run.json`, cannot be changed once any case has been written. But some of its fields can only be read
/// from a running lab. So the missed cases are written only after another case has got a lab. If no case gets one, the run
/// has no verdicts.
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

    /// Remembers a case whose lab could not be started.
    ///
    /// Its verdict is written at once if another case has already got a lab, and otherwise when the first one gets a lab.
    ///
    /// - Throws: `EvidenceError` if the verdict cannot be written.
    func add(_ label: CaseLabel, because error: any Error, redactor: Redactor) throws {
        waiting.append(
            Missed(
                label: label, reason: "no lab could be started for this case: \(error)", redactor: redactor))
        try writeWaitingVerdicts()
    }

    /// Writes the verdicts of the cases that have got no lab so far, and lets later such verdicts be written at once.
    ///
    /// Call this once some case has got a lab. Only then is the run's record complete, so that verdicts may be written.
    ///
    /// - Parameter blank: A verdict with the fields that all verdicts of the run share.
    /// - Throws: `EvidenceError` if a verdict cannot be written.
    func open(_ run: EvidenceRun, blank: Verdict) throws {
        ready = (run, blank)
        try writeWaitingVerdicts()
    }

    /// Writes an unproven verdict for each waiting case that got no lab; does nothing until the run's record is complete.
    private func writeWaitingVerdicts() throws {
        guard let (run, blankVerdict) = ready else { return }
        while let missedCase = waiting.popLast() {
            var verdict = missedCase.label.naming(blankVerdict)
            verdict.started = missedCase.moment
            verdict.finished = missedCase.moment
            verdict.result = .unproven
            verdict.reason = missedCase.reason
            verdict.cause = .start
            try run.beginCase(verdict, redactor: missedCase.redactor).finish(verdict)
        }
    }
}
