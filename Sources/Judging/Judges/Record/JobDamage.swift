package import Surveys

/// A difference in the lab's data that was first seen just after a scheduled job had run.
package struct JobDamage: Codable, Sendable {
    /// The id of the job.
    let job: String
    /// The ids of earlier jobs that could also have caused the difference; nil if there are none.
    let otherJobs: [String]?
    /// The id of the surveyed item that differs, such as a table or a file.
    let item: String
    /// The description of the difference, for messages.
    package let words: String
    /// Whether some or all of the item's data is gone.
    let isLoss: Bool
    /// How many cells, lines or other parts of the item differ; nil for a loss.
    let extent: Int?

    package init(_ finding: SurveyComparison.ItemFinding, by job: String, or others: [String]) {
        self.job = job
        otherJobs = others.isEmpty ? nil : others
        item = finding.item.id
        words = finding.words
        isLoss = finding.isLostData
        extent = isLoss ? nil : finding.extent
    }

    /// Whether a later survey still shows this damage.
    ///
    /// A row may also change by itself while a job runs, so the difference must be as large as it was. But if the job
    /// has deleted data from an item, any remaining difference in that item is blamed on the job.
    func explains(_ difference: SurveyComparison.ItemFinding) -> Bool {
        difference.item.id == item && (isLoss || difference.extent == extent)
    }
}
