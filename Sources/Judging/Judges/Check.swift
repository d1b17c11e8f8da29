import Evidence
import Surveys

/// One step of judging a case.
///
/// Each check runs on every kind of case: a drill's case, an applied change, and a fidelity gate.
protocol Check {
    /// Judges a case, and adds the notes and warnings of this check to the verdict.
    ///
    /// If no phase has recorded anything for this check, the result is empty.
    static func result(of judged: JudgedCase, filling verdict: inout Verdict) -> CheckResult
}

/// The outcome of one check.
struct CheckResult {
    /// The name under which the verdict lists the check; nil if the verdict does not list it.
    var name: String?
    var objections: [Objection] = []
    /// The text that the verdict shows if there is no objection; nil if nothing was checked.
    var success: String?
    /// The entries of `mayDiffer` that matched a difference, and so allowed it.
    var usedDeclarations: [String] = []

    var entry: Verdict.Check? {
        guard let name, let text = objections.gravest?.finding ?? success else { return nil }
        return Verdict.Check(name: name, holds: objections.isEmpty, seen: text)
    }
}

/// A case's record, together with the comparisons of its surveys.
///
/// The comparisons are slow and several checks need them, so they are made once, here.
struct JudgedCase {
    let record: CaseRecord
    let surveys: [SurveyCheck]
    /// The effects of the change; nil if the case applied no change or took no survey.
    let summary: ChangeSummary?

    init(_ record: CaseRecord) {
        self.record = record
        surveys = SurveyCheck.all(in: record)
        summary = ChangeSummary(of: record, comparisons: surveys.map(\.comparison))
    }

    var declarations: Declarations { Declarations(patterns: record.rules?.mayDiffer ?? []) }

    var isChange: Bool { record.change != nil }

    var hasDifferences: Bool { surveys.contains { !$0.comparison.differences.isEmpty } }

    /// The objections from the later survey, which follows the scheduled jobs or the reboot.
    var laterObjections: [Objection] { surveys.dropFirst().flatMap(\.objections) }

    /// Whether the reboot is taken to be the cause of an objection from the last survey.
    ///
    /// That survey follows both the scheduled jobs and the reboot, so either may have caused a difference. If a job was
    /// seen to cause it, the reboot is not blamed.
    func isDueToBoot(_ objection: Objection) -> Bool {
        guard record.hasRestarted, destructiveJobs.isEmpty else { return false }
        // No job was seen to damage data. So if the last survey fails a change, the reboot is the likely cause.
        if isChange { return objection.result == .failed }
        // An item that could not be compared does not show that the reboot did any harm.
        return objection.cause != .notSeen
    }
}

extension Objection {
    /// The reason as one line, without the advice on what to do next.
    var finding: String { explanation.lines.joined(separator: "; ") }

    /// Whether the objection comes from a phase that runs after the health checks and the ledger check.
    var isOfLaterPhase: Bool { [.survey, .backup, .login, .restart, .answers].contains(cause) }
}
