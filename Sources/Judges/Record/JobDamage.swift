package import Surveys

/// A difference that was first seen just after a scheduled job had run.
package struct JobDamage: Codable, Sendable {
    /// The id of the job.
    let job: String
    /// The jobs before it that may as well have caused it; nil if there are none.
    let otherJobs: [String]?
    /// The id of the item that differs.
    let item: String
    package let words: String
    /// Whether data is gone or has become less.
    let isLoss: Bool

    package init(_ finding: SurveyComparison.ItemFinding, by job: String, or others: [String]) {
        self.job = job
        otherJobs = others.isEmpty ? nil : others
        item = finding.item.id
        words = finding.words
        isLoss = finding.isLostData
    }
}
