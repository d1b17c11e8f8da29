import Evidence
import Surveys

/// One step of judging a case.
///
/// Every check runs on the record of a recovery, a change or a fidelity gate.
protocol Check {
    /// Judges a case, and adds its notes and warnings to the verdict.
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
    /// False if the manifest's schema is older than this check.
    ///
    /// The objections are then only warnings.
    var isEnforced = true

    /// The entry for the verdict's list of checks; nil if the check is not listed.
    var entry: Verdict.Check? {
        guard isEnforced, let name, let seen = objections.gravest?.finding ?? success else { return nil }
        return Verdict.Check(name: name, holds: objections.isEmpty, seen: seen)
    }
}

/// A case's record, together with the comparisons of its surveys.
///
/// The comparisons are slow and several checks need them, so they are made once, here.
struct JudgedCase {
    let record: CaseRecord
    let surveys: [SurveyCheck]
    /// The effects of the change; nil for a recovery, and if the lab was not surveyed.
    let summary: ChangeSummary?

    init(_ record: CaseRecord) {
        self.record = record
        surveys = SurveyCheck.all(in: record)
        summary = ChangeSummary(of: record, comparisons: surveys.map(\.all))
    }

    /// The differences that the user has allowed with `mayDiffer`.
    var declarations: Declarations { Declarations(patterns: record.rules?.mayDiffer ?? []) }

    var isChange: Bool { record.change != nil }

    /// False for a change under an older schema.
    ///
    /// Only the health checks and the ledger can fail such a change.
    var isEnforced: Bool { record.change?.isEnforced ?? true }

    var hasDifferences: Bool { surveys.contains { !$0.found.differences.isEmpty } }

    /// The objections of the later survey, which follows the scheduled jobs or the reboot.
    var laterObjections: [Objection] { surveys.dropFirst().flatMap(\.objections) }

    /// Whether the reboot caused the given objection, which is one of ``laterObjections``.
    func isDueToBoot(_ objection: Objection) -> Bool {
        guard record.rebooted != nil, destructiveJobs.isEmpty else { return false }
        return isChange ? objection.result == .failed : objection.cause != .notSeen
    }
}

extension Objection {
    /// The reason as one line, without the advice on what to do next.
    var finding: String { explanation.lines.joined(separator: "; ") }

    /// Whether the objection comes from a phase that runs after the health checks and the ledger check.
    var isOfLaterPhase: Bool { [.survey, .backup, .login, .restart, .answers].contains(cause) }
}
