package import Surveys

/// What has changed by itself in a lab, while clients wrote and there was neither a fault nor a section.
package struct QuietRun: Codable, Sendable {
    /// What is done in one.
    package struct Plan: Codable, Sendable, Hashable {
        /// A person may work for hours, which no quiet run repeats.
        private static let lengths = [10] + stride(from: 30, through: 600, by: 30)

        /// Whether it takes the case's backup, and repeats the plain requests of its section.
        package var takesBackup = false, repeatsRequests = false
        /// Whether it restarts the machines.
        package var restarts = false
        /// For how long the lab runs after its last boot; 0 for the few seconds until each store has taken a write.
        package var seconds = 0

        /// One that is the same for all cases of a lab.
        package static func plain(restarts: Bool) -> Plan { Plan(restarts: restarts) }

        /// Rounds a case's length up, so that cases of about the same length share their quiet runs.
        static func length(covering seconds: Double) -> Int {
            lengths.first { Double($0) >= seconds } ?? lengths[lengths.count - 1]
        }

        /// The quiet runs that one sandbox completes on its way to this one, which is the last.
        package var stages: [Plan] {
            let later = (restarts ? [0] : []) + Self.lengths.filter { $0 <= seconds }
            return ([(false, 0)] + later.map { (restarts, $0) }).map {
                Plan(takesBackup: takesBackup, repeatsRequests: repeatsRequests, restarts: $0, seconds: $1)
            }
        }

        /// Such as `30 s, with the backup and a restart`.
        package var words: String {
            let parts = [
                (takesBackup, "the backup"), (repeatsRequests, "the section's requests"),
                (restarts, "a restart"),
            ]
            .filter(\.0).map(\.1)
            return (seconds == 0 ? "a few seconds" : "\(seconds) s")
                + (parts.isEmpty ? "" : ", with \(parts.joined(separator: " and "))")
        }
    }

    package let plan: Plan
    package var churn: Churn
    /// What that was learned from; only this project's own recordings have it.
    package var surveys: [LabSurvey]?
    /// What has gone wrong, so that more may change by itself than it shows.
    package let doubt: String?
    /// Whether one of the section's requests could not be repeated.
    package var lacksRequest = false
    /// The probes and units that have failed after its reboot, if that is what has gone wrong.
    package var failedAtBoot: Set<String>?
    /// True if it was made for this case, and did not come from the cache.
    package var isFresh: Bool?
    /// The digest of its inputs and of all that it saw.
    package var id = ""

    package init(_ plan: Plan, churn: Churn, doubt: String? = nil) {
        self.plan = plan
        self.churn = churn
        self.doubt = doubt
    }

    /// The id of a run that has shown nothing.
    package static let idOfFailure = "failed"

    /// One that has shown nothing.
    package init(_ plan: Plan, failure: String) {
        self.init(plan, churn: Churn(), doubt: failure)
        id = Self.idOfFailure
    }
}

extension [QuietRun] {
    package var churn: Churn { reduce(into: Churn()) { $0.add($1.churn) } }
}
