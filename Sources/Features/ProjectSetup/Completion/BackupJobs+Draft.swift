import Basics
import JobWatching

extension DataCoverage {
    /// The lines of a case's `backup`, for some jobs with the sentences that say why they are needed.
    func backupKey(_ needed: [Int: String]) -> [String] {
        let inOrder = needed.sorted(by: <)
        let steps = inOrder.compactMap { jobs[$0.key]?.scheduled.yaml }.reduce(into: [String]()) {
            if $0.last != $1 { $0.append($1) }
        }
        return DraftedDrill.key(
            "backup", steps,
            because: inOrder.map(\.value).distinct.joined(separator: " "))
    }
}
