import Evidence

/// Writes the verdict `unproven` for each case whose lab did not start or could not be inspected.
///
/// Without these verdicts, a run could look as if every case had passed.
actor MissedCases {
    private struct Missed {
        let label: CaseLabel
        let reason: String
        let redactor: Redactor
        let moment = Timestamp.now
    }

    private var waiting: [Missed] = []
    /// The run's evidence folder, and a template for new verdicts; nil until the first lab of the run has started.
    private var ready: (run: EvidenceRun, blank: Verdict)?

    /// Queues the verdict `unproven` for a case whose lab could not be started, and writes the queue if possible.
    ///
    /// A run's evidence must include facts from a running lab. So nothing is written until the lab of another case
    /// has started.
    ///
    /// - Throws: `EvidenceError` if the verdict cannot be written.
    func add(_ label: CaseLabel, because error: any Error, redactor: Redactor) throws {
        waiting.append(
            Missed(
                label: label, reason: "no lab could be started for this case: \(error)", redactor: redactor))
        try writeWaitingVerdicts()
    }

    /// Writes the queued verdicts into the run's evidence, and lets later verdicts be written at once.
    ///
    /// Call this only after a lab has started. The first verdict makes the file `run.json` final, and that file must
    /// contain facts from a running lab.
    ///
    /// - Parameter blank: A template with the fields that all verdicts of the run share.
    /// - Throws: `EvidenceError` if a verdict cannot be written.
    func open(_ run: EvidenceRun, blank: Verdict) throws {
        ready = (run, blank)
        try writeWaitingVerdicts()
    }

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
