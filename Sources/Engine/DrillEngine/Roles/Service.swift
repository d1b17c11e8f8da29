import Basics
package import Judges

/// A systemd unit, a container of Docker, or a container of a pod.
package struct Service: Decodable, Sendable, Equatable {
    /// An unplanned exit of a service.
    package struct Death: Decodable, Sendable, Equatable {
        /// The time of the exit, as systemd, Docker or Kubernetes reports it; it serves as an id.
        package var id: String
        /// How the service's process ended, such as `exit 137`.
        package var how: String
        /// How many seconds the service had run before this exit.
        ///
        /// Only the requested period counts. For example, `services(since: 60, ...)` never reports more than 60.
        package var lived: Double
        /// How often the service has died.
        package var count: Int
    }

    /// The service's kind, name and machine, such as `unit nginx.service on web`.
    package var name: String
    /// A name that stays the same when the service is replaced.
    ///
    /// For example, a new pod gets a new name, so this is `container app in namespace shop`, without the pod's name.
    package var workload: String
    /// For how many seconds the service has been running; nil if it is not running.
    package var uptime: Double?
    /// Whether the service is down and waits to be started again.
    package var isRestarting = false
    /// The service's last unplanned exit; nil if it had none in the seconds given to `services(since:onlyDeaths:)`.
    package var death: Death?
    /// The service's memory limit, as a number of bytes or in the form of Kubernetes, such as `512Mi`.
    package var memoryLimit: String?
    /// Whether the service runs, and whether it should; nil for a job, and for the container of a pod.
    package var status: ServiceStatus?
}

/// A unit or container that has died and not recovered, or a pod that is not ready.
package struct BrokenService: Decodable, Sendable {
    /// The service's kind, name and place, such as `unit nginx.service on web`.
    package let name: String
    package let hasDied: Bool
    /// The last lines that the service has printed.
    package var output: String

    /// A phrase such as `unit nginx.service on web has failed`, followed by the last error in the service's output.
    package var words: String {
        "\(name) \(hasDied ? "has failed" : "is not ready")" + (LastError.of(output).map { ": \($0)" } ?? "")
    }

    /// Whether a text contains the service's short name, such as `nginx.service` for `unit nginx.service on web`.
    package func isMentioned(in text: String) -> Bool {
        guard let shortName = name.split(separator: " ").dropFirst().first else { return false }
        return text.contains(shortName)
    }
}
