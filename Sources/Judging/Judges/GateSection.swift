import Basics
import DrillManifest
import Evidence

/// What a fidelity gate that changes the lab has found by itself, without the checks of a change.
package struct GateFindings: Codable, Sendable {
    let checks: [Verdict.Check]?
    let ending: Objection?
    let expiredCheck: Objection.Wait?

    /// Takes them from the record as it is at the end of the gate's own steps.
    package init(in record: CaseRecord) {
        checks = record.draft.checks
        ending = record.ending
        expiredCheck = record.expiredCheck
    }
}

/// Judges the section of a fidelity gate, such as `Canary`, as a change.
struct GateSection {
    private var record: CaseRecord
    private let findings: GateFindings

    /// Returns nil unless a gate has changed the lab in this case.
    init?(_ record: CaseRecord) {
        guard let findings = record.gateFindings else { return nil }
        self.findings = findings
        self.record = record
        self.record.gateFindings = nil
    }

    /// With `schema: 3` or lower, only the gate's own checks decide, and those of a change warn.
    var verdict: Verdict {
        let asChange = verdictAsChange
        guard record.change?.schema.judgesChangesBySurvey == false else { return asChange }
        var own = Ruling.verdict(on: ownRecord)
        if own.result == .passed, asChange.result != .passed {
            let outcome = asChange.result == .failed ? "fail" : "be unproven"
            let facts = asChange.explanation?.lines.joined(separator: "; ") ?? asChange.reason
            own.warn("With `schema: 4`, the section would \(outcome): \(facts).")
        }
        return own
    }

    private var verdictAsChange: Verdict {
        var strict = record
        strict.change?.schema = .four
        var verdict = Ruling.verdict(on: strict)
        // `drillctl gate` would take these for effects of the change that it decides about.
        verdict.change?.restoringDrills = [:]
        verdict.change?.realBackupDrills = nil
        verdict.survey?.scheduledJobs = nil
        if verdict.change?.count(of: .declared) == 0 { verdict.change?.mayDiffer = [] }
        if Diagnosis(verdict)?.next.contains("--may-differ") == true {
            verdict.note("For this gate, give `--may-differ` to `drillctl gate --run`.")
        }
        return verdict
    }

    private var ownRecord: CaseRecord {
        var own = CaseRecord(record.draft)
        own.draft.checks = findings.checks
        own.ending = record.cutOff ?? findings.ending
        own.expiredCheck = findings.expiredCheck
        own.host = record.host
        return own
    }
}
