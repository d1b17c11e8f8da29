package import Basics
package import Operator

/// A lab in which the engine also watches units and containers, because its probes may not cover everything.
///
/// Every lab that a manifest describes conforms to this protocol.
package protocol ProbedSystem: SystemUnderTest {
    /// The lab's probes; each check throws if it fails, and asks no controller to do anything.
    var probes: [(name: String, check: @Sendable () async throws -> Void)] { get }
    /// Whether a crash loop from before the fault makes a case unproven; otherwise it is only noted.
    var mustBeginCalm: Bool { get }

    /// Runs the probes once more, shortly after they have succeeded.
    func isStillHealthy() async -> Bool
    /// Returns the lab's units and containers, with their deaths in the last `seconds`.
    ///
    /// - Parameter onlyDeaths: Whether services that have not died may be left out, which is much faster.
    func services(since seconds: Double, onlyDeaths: Bool) async throws -> [Service]
    /// Returns the services that broke in the last `seconds`, with their output.
    func brokenServices(since seconds: Double) async -> [BrokenService]
    /// Describes a probe that cannot succeed because it needs a machine that is off; nil if there is none.
    func probeWithoutMachine() async throws -> String?
    /// Returns sentences with possible causes of the failure of a section that began `seconds` ago.
    func likelyCauses(of failure: String, since seconds: Double) async -> [String]
    /// Explains a step that failed because the sandbox lacks something that production has; otherwise nil.
    func lack(shownBy step: StepRecord) async -> Explanation?
}

extension ProbedSystem {
    package func brokenServices(since seconds: Double) async -> [BrokenService] { [] }
    package func lack(shownBy step: StepRecord) async -> Explanation? { nil }
    package func probeWithoutMachine() async throws -> String? { nil }
    package func likelyCauses(of failure: String, since seconds: Double) async -> [String] { [] }
}

/// A systemd unit, a container of Docker, or a container of a pod.
package struct Service: Decodable, Sendable, Equatable {
    /// An unplanned exit of a service.
    package struct Death: Decodable, Sendable, Equatable {
        /// The time of the exit as the service's manager writes it; it distinguishes one death from the next.
        package var id: String
        /// How it ended, such as `exit 137`.
        package var how: String
        /// How many seconds the service had run, counted only within the requested period.
        package var lived: Double
        /// How often the service has died.
        package var count: Int
    }

    /// The service's kind, name and machine, such as `unit nginx.service on web`.
    package var name: String
    /// The name that it keeps when it is replaced, as a pod is.
    package var workload: String
    /// For how many seconds it has run; nil if it does not.
    package var uptime: Double?
    /// Whether it does not run, and waits to be started again.
    package var isRestarting = false
    /// Its last death in the time that was asked about.
    package var death: Death?
    /// Its memory limit in bytes, or as Kubernetes writes a quantity.
    package var memoryLimit: String?
}

/// A fault that the engine checks again after the recovery.
package protocol RecheckedFault: FaultInjector {
    /// Looks for further ways to detect the fault, while the fault is known to be present.
    func didConfirm() async
    /// Waits until the lab's controllers have reacted to the fault, as they would before a real operator begins.
    ///
    /// - Returns: A description of any reaction that is still in progress at the timeout.
    func awaitReactions() async -> String?
    /// Waits until the fault is gone.
    ///
    /// - Parameter timeout: A longer wait than the fault's own, for a person who is still at work.
    /// - Throws: ``FaultRemains`` if it is still there.
    func awaitEnd(within timeout: Duration?) async throws -> FaultEnd
    /// Stops checking a folder for the fault, because its service has moved to another folder.
    func forget(folder path: String, on machine: String)
}

/// The fault is still there after the recovery.
package struct FaultRemains: Error, CustomStringConvertible {
    /// The words with which the error's message begins.
    static let words = "the fault is still there"

    /// The observation that shows the fault.
    let sign: String
    /// Advice for the case that this observation is misleading.
    let next: String?
    /// The folder that has the fault, if the fault affects nothing else.
    let folder: (machine: String, path: String)?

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

/// The results of checking a fault after the recovery that do not fail the case.
package enum FaultEnd: Sendable, Equatable {
    /// The fault was already gone when the lab became healthy.
    case gone
    /// The fault went away after the lab became healthy, so the recovery took until now.
    case goneLate
    /// The fault may still be there, for this reason, so the case is unproven.
    case unproven(String)
    /// The fault may still be there, but the verdict only gets this note.
    case noted(String)
}
