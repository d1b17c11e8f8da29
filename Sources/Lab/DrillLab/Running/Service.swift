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
    /// The name without its kind and place, such as `nginx.service`, by which other programs mention it.
    package let shortName: String
    package let hasDied: Bool
    /// The last lines that the service has printed.
    package var output: String

    /// A phrase such as `unit nginx.service on web has failed`, followed by the last error in the service's output.
    package var words: String {
        "\(name) \(hasDied ? "has failed" : "is not ready")"
            + (LastError.of(output).map { ": \($0.asQuote)" } ?? "")
    }

}

extension [Service] {
    /// How many seconds to look back for crashes, to find the services that are already in a crash loop.
    package static let memory = 600.0

    /// The names of the services that are in a crash loop.
    ///
    /// This is read before a fault or a change, so that neither is blamed for a loop that already exists.
    package var restless: Set<String> {
        Set(filter { $0.secondsUntilTrusted > 0 && ($0.death?.count ?? 0) > 1 }.map(\.name))
    }
}

extension Service {
    /// The longest time, in seconds, for which a service is watched for a crash loop.
    package static let longestWatch = 60.0

    /// How many more seconds the service must run before a crash loop is ruled out.
    ///
    /// It must run twice as long as it did before its last crash, plus 5 s. If it crashed after 10 s, it must run for 25 s.
    package var secondsUntilTrusted: Double {
        guard let death else { return 0 }
        guard let uptime else { return isRestarting ? Self.longestWatch : 0 }
        return 2 * death.lived + 5 - uptime
    }

    /// The service's name, with the way it last crashed, how long it had run by then, and the number of its crashes.
    package var withLastDeath: String {
        name + (death.map { " (\($0.how) after \($0.lived.asTime); deaths: \($0.count))" } ?? "")
    }
}
