package import Basics
package import Judges
package import Operator

/// A lab whose systemd units and containers the engine watches, because the probes may not notice every crash.
///
/// Every lab that a manifest describes conforms to this protocol.
package protocol ProbedSystem: SystemUnderTest {
    /// The lab's probes; each `check` throws if its probe fails.
    ///
    /// A `check` only observes. For example, it does not ask Argo CD to refresh an application.
    var probes: [(name: String, check: @Sendable () async throws -> Void)] { get }
    /// Whether a case is unproven if a service already keeps crashing before the fault.
    ///
    /// If false, the verdict only gets a note about that service.
    var mustBeginCalm: Bool { get }

    /// Runs the probes once more, shortly after they have succeeded.
    func isStillHealthy() async -> Bool
    /// Returns the lab's units and containers, each with its last unplanned exit in the last `seconds`.
    ///
    /// - Parameter onlyDeaths: Whether services without such an exit may be left out, which is much faster.
    func services(since seconds: Double, onlyDeaths: Bool) async throws -> [Service]
    /// Returns the services that broke in the last `seconds`, with their output.
    func brokenServices(since seconds: Double) async -> [BrokenService]
    /// Describes a probe that cannot succeed because the machine that it needs is off; nil if there is no such probe.
    func probeWithoutMachine() async throws -> String?
    /// Returns sentences that say why a section may have failed; `seconds` is the time since the section began.
    func likelyCauses(of failure: String, since seconds: Double) async -> [String]
    /// Explains a step's failure if the cause is something that only production has; otherwise nil.
    ///
    /// For example, the step may call a program that is not installed in the sandbox.
    func lack(shownBy step: StepRecord) async -> Explanation?
}

extension ProbedSystem {
    /// By default, no broken services are known.
    package func brokenServices(since seconds: Double) async -> [BrokenService] { [] }
    /// By default, a step's failure is never blamed on the sandbox, for example on a program that is missing there.
    package func lack(shownBy step: StepRecord) async -> Explanation? { nil }
    /// By default, no probe is known to need a machine that is off.
    package func probeWithoutMachine() async throws -> String? { nil }
    /// By default, no causes of a failure are known.
    package func likelyCauses(of failure: String, since seconds: Double) async -> [String] { [] }
}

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

/// A fault that the engine checks again after the recovery.
package protocol RecheckedFault: FaultInjector {
    /// Checks whether the lab's probes fail while the fault is present, and remembers the result.
    ///
    /// If they fail now, their later success is a sign that the fault is gone. The engine calls this right after it has
    /// confirmed the fault.
    func didConfirm() async
    /// Waits until the lab's controllers, such as Argo CD, have reacted to the fault.
    ///
    /// In production, they would also have reacted before an operator begins.
    ///
    /// - Returns: A description of any reaction that is still in progress at the timeout.
    func awaitReactions() async -> String?
    /// Waits until the fault is gone.
    ///
    /// - Parameter timeout: A longer time to wait, if a person is still repairing the lab by hand; otherwise nil.
    /// - Throws: ``FaultRemains`` if the fault is still there.
    func awaitEnd(within timeout: Duration?) async throws -> FaultEnd
    /// Stops looking for the fault in a folder, because the service that used this folder has moved to another one.
    func forget(folder path: String, on machine: String)
}

/// The fault is still there after the recovery.
package struct FaultRemains: Error, CustomStringConvertible {
    /// The words with which the error's message begins.
    static let words = "the fault is still there"

    /// The observation that shows the fault.
    let sign: String
    /// Advice for the user, which helps if the observation in ``sign`` is misleading.
    let next: String?
    /// The damaged folder, if the fault affects only one folder; otherwise nil.
    let folder: (machine: String, path: String)?

    /// Creates the error from the observation that shows the fault.
    ///
    /// - Parameters:
    ///   - next: Advice for the user, in case that observation is misleading.
    ///   - folder: The damaged folder, if the fault affects only one folder.
    package init(_ sign: String, next: String? = nil, folder: (machine: String, path: String)? = nil) {
        self.sign = sign
        self.next = next
        self.folder = folder
    }

    package var description: String {
        let advice = next.map { "; next: \($0)" } ?? ""
        return "\(Self.words): \(sign)" + advice
    }
}

/// The result of checking, after the recovery, whether the fault is gone.
///
/// None of these results fails the case. A fault that is certainly still there is thrown as ``FaultRemains``.
package enum FaultEnd: Sendable, Equatable {
    /// The fault was already gone when the lab became healthy.
    case gone
    /// The fault went away only after the lab became healthy, so the recovery time includes the wait for that.
    case goneLate
    /// It is not known whether the fault is gone, so the case is unproven; the text says why it is not known.
    case unproven(String)
    /// It is not known whether the fault is gone, but the case may still pass; the verdict gets the text as a note.
    case noted(String)
}
