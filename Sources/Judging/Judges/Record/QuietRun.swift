package import Surveys

/// A run of the lab in which clients write, but no fault is injected and no section is followed.
///
/// It shows what changes by itself, so that a case is not blamed for those differences.
package struct QuietRun: Codable, Sendable {
    /// The actions and the length of a quiet run.
    package struct Plan: Codable, Sendable, Hashable {
        /// The lengths that a quiet run can have, in seconds.
        ///
        /// The longest is ten minutes, even for a recovery by hand that has taken hours.
        private static let lengths = [10] + stride(from: 30, through: 600, by: 30)

        package var takesBackup = false
        /// Whether the run repeats the simple HTTP GET requests that the case's section sends.
        ///
        /// Even such a request can change data, such as a counter of visits.
        package var repeatsRequests = false
        package var restarts = false
        /// True if the run gives new pods to the workloads that a change has touched.
        package var replacesPods: Bool?
        /// The seconds that the lab runs after its last boot.
        ///
        /// With 0, it runs only until each store has taken a write.
        package var seconds = 0

        /// The simplest plan, which all cases of a lab share.
        package static func plain(restarts: Bool, seconds: Int = 0) -> Plan {
            Plan(restarts: restarts, seconds: seconds)
        }

        package static let newPods = Plan(replacesPods: true)

        /// Rounds the duration of a case up to one of ``lengths``, or down to the longest of them.
        ///
        /// Quiet runs are cached by their plan. So cases of about the same duration can share their quiet runs.
        static func length(covering seconds: Double) -> Int {
            lengths.first { Double($0) >= seconds } ?? lengths[lengths.count - 1]
        }

        /// The shorter quiet runs that are contained in this one, followed by this one itself.
        ///
        /// For example, a run of 30 s is also surveyed after 0 s and after 10 s. So it has three stages.
        package var stages: [Plan] {
            func stage(restarts: Bool, seconds: Int) -> Plan {
                Plan(
                    takesBackup: takesBackup, repeatsRequests: repeatsRequests, restarts: restarts,
                    seconds: seconds)
            }
            var stages = [stage(restarts: false, seconds: 0)]
            if restarts { stages.append(stage(restarts: true, seconds: 0)) }
            for length in Self.lengths where length <= seconds {
                stages.append(stage(restarts: restarts, seconds: length))
            }
            return stages
        }

        /// A description of the plan, such as `30 s, with the backup and a restart`.
        package var words: String {
            var actions: [String] = []
            if takesBackup { actions.append("the backup") }
            if repeatsRequests { actions.append("the section's requests") }
            if restarts { actions.append("a restart") }
            if replacesPods == true { actions.append("new pods") }
            let length = seconds == 0 ? "a few seconds" : "\(seconds) s"
            return actions.isEmpty ? length : "\(length), with \(actions.joined(separator: " and "))"
        }
    }

    package let plan: Plan
    package var churn: Churn
    /// The surveys from which ``churn`` was computed.
    ///
    /// They are kept only if the case is being recorded for this project's own tests.
    package var surveys: [LabSurvey]?
    /// An error during the run; nil if the run went well.
    ///
    /// After an error, ``churn`` may lack some of the things that change by themselves.
    package let doubt: String?
    /// Whether one of the section's repeated HTTP requests ended with an error in this run.
    package var lacksRequest = false
    /// The probes and systemd units that failed after this run's reboot; nil unless they made the run fail.
    package var failedAtBoot: Set<String>?
    /// True if the run was made for this case or shortly before it, so that its lab has had about the same date.
    package var isFresh: Bool?
    /// When the run ended, in seconds since 1970.
    package var ended: Double?
    /// The digest of the run's inputs and observations.
    package var id = ""

    package init(_ plan: Plan, churn: Churn, doubt: String? = nil) {
        self.plan = plan
        self.churn = churn
        self.doubt = doubt
    }

    /// The id of every run that failed without a result.
    package static let idOfFailure = "failed"

    package init(_ plan: Plan, failure: String) {
        self.init(plan, churn: Churn(), doubt: failure)
        id = Self.idOfFailure
    }
}

extension [QuietRun] {
    package var churn: Churn {
        reduce(into: Churn()) { total, run in total.add(run.churn) }
    }
}
