package import Surveys

/// All that the judges were given in one case, so that a test can have them judge it again without a lab.
///
/// It is no evidence, and only the version that has written it can read it.
package struct Recording: Codable, Sendable {
    package enum Check: Codable, Sendable {
        case ledger(judge: LedgerJudge, journal: String)
        case survey(judge: SurveyJudge, after: LabSurvey)
    }

    /// In their order: those after the recovery, and those after a boot.
    package var checks: [Check] = []

    package init() {}
}
