import Evidence

/// The cases whose lab did not start or could not be inspected.
///
/// Each gets the verdict `unproven`. Otherwise the run would look as if every case had passed.
///
/// These verdicts wait until some lab has started. If no lab starts, the run has no verdicts.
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
    /// Its verdict waits until the lab of another case has started.
    ///
    /// - Throws: `EvidenceError` if the verdict cannot be written.
    func add(_ label: CaseLabel, because error: any Error, redactor: Redactor) throws {
        waiting.append(
            Missed(
                label: label, reason: "no lab could be started for this case: \(error)", redactor: redactor))
        try writeWaitingVerdicts()
    }

    /// Writes the waiting verdicts; from now on, verdicts are written at once.
    ///
    /// Call this only after some lab has started. `run.json` needs facts from a running lab, and it cannot be changed after
    /// the first verdict.
    ///
    /// - Parameter blank: A verdict with the fields that all verdicts of the run share.
    /// - Throws: `EvidenceError` if a verdict cannot be written.
    func open(_ run: EvidenceRun, blank: Verdict) throws {
        ready = (run, blank)
        try writeWaitingVerdicts()
    }

    /// Writes an unproven verdict for each waiting case; does nothing before ``open(_:blank:)`` is called.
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
