import Evidence
import Findings
import Surveys

/// A case's record, with the comparisons that several checks need.
///
/// Each is made once, when it is first needed.
final class JudgedCase {
    let record: CaseRecord
    let declarations: Declarations

    init(_ record: CaseRecord) {
        self.record = record
        declarations = Declarations(patterns: record.rules?.mayDiffer ?? [])
    }

    private(set) lazy var surveys = ComparedSurvey.all(in: record)
    private(set) lazy var ledgers = LedgerComparison.all(in: record)
    /// The effects of the change; nil if the case applied no change or took no survey.
    private(set) lazy var summary = ChangeSummary(of: record, comparisons: surveys.map(\.comparison))

    var isChange: Bool { record.change != nil }
    var hasDifferences: Bool { surveys.contains { !$0.comparison.differences.isEmpty } }

    func fate(of finding: some CaseFinding) -> Fate {
        let isDoubted = record.host.mayHaveCaused(findingAfter: finding.wait, ofDrill: record.isDrill)
        return Fate(of: finding, among: declarations, isDoubted: isDoubted)
    }

    /// The results of those checks for which the record has something.
    func results(of checks: [any Check.Type]) -> [CheckResult] {
        checks.compactMap { $0.init(self) }.map { CheckResult($0, of: self) }
    }
}
