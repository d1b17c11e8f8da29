import Basics
import JobWatching

extension DataCoverage {
    /// The YAML lines of a case's `backup` key; `needed` maps a job's number to the reason why the case needs that job.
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
