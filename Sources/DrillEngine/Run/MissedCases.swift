import Evidence

/// The cases of a run that got no lab to work in, because it did not come up or could not be inspected.
///
/// Each such case is recorded as unproven. Otherwise it would be missing from all tables, and the run would look as if
/// every case had passed.
///
/// The first case that begins makes `run.json` final, and only a lab can tell what belongs there. So these cases wait
/// until another one has got its lab. If none does, the run has no verdict at all.
actor MissedCases {
    private struct Missed {
        let label: CaseLabel
        let reason: String
        let redactor: Redactor
        let moment = Timestamp.now
    }

    private var waiting: [Missed] = []
    private var ready: (run: EvidenceRun, blank: Verdict)?

    /// Enters a case, now or once the run is ready for it.
    ///
    /// - Throws: `EvidenceError` if it cannot be written.
    func add(_ label: CaseLabel, because error: any Error, redactor: Redactor) throws {
        waiting.append(
            Missed(
                label: label, reason: "no lab could be started for this case: \(error)", redactor: redactor))
        try enterWaiting()
    }

    /// Enters the cases that wait, since the run's record is complete.
    ///
    /// - Parameter blank: A verdict with the fields that all verdicts of the run share.
    /// - Throws: `EvidenceError` if one cannot be written.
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
