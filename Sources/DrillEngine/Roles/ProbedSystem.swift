package import Basics
package import Operator

/// A lab whose author may not have thought of every probe, so that the engine checks it beyond what he wrote.
///
/// Every lab of a manifest is one.
package protocol ProbedSystem: SystemUnderTest {
    /// Its probes, each of which throws unless it holds, and asks no controller to do anything.
    var probes: [(name: String, check: @Sendable () async throws -> Void)] { get }
    /// Whether something that kept dying even before the fault makes a case unproven, and is not only noted.
    var mustBeginCalm: Bool { get }

    /// Asks its probes once more, shortly after they have held.
    func isStillHealthy() async -> Bool
    /// Its units and containers, with what has happened to them in the last so many seconds.
    ///
    /// - Parameter onlyDeaths: Whether those may be left out that have not died, which is much faster.
    func services(since seconds: Double, onlyDeaths: Bool) async throws -> [Service]
    /// The services that have broken in the last so many seconds, with what they have printed.
    func brokenServices(since seconds: Double) async -> [BrokenService]
    /// Why no wait can make it healthy: a probe needs a machine that is off; nil if none does.
    func probeWithoutMachine() async throws -> String?
    /// What may have made a section fail that began so many seconds ago, in sentences.
    func likelyCauses(of failure: String, since seconds: Double) async -> [String]
    /// What the sandbox lacks and production has, if a step has failed for that.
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
    /// An end that nobody asked for.
    package struct Death: Decodable, Sendable, Equatable {
        /// Its time as the service's manager writes it, which tells it from the next one.
        package var id: String
        /// How it ended, such as `exit 137`.
        package var how: String
        /// For how many seconds it had run, as far as they lie in the time that was asked about.
        package var lived: Double
        /// How often it has died.
        package var count: Int
    }

    /// What it is and where, such as `unit nginx.service on web`.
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

/// A fault that is asked for again after the recovery.
package protocol RecheckedFault: FaultInjector {
    /// Finds out what else can see the fault, while it is certain to be there.
    func didConfirm() async
    /// Waits until the lab's controllers have reacted to it, as they have long before an operator begins.
    ///
    /// - Returns: What still goes on when the time is over.
    func awaitReactions() async -> String?
    /// Waits until the fault is gone.
    ///
    /// - Parameter timeout: A longer wait than the fault's own, for a person who is still at work.
    /// - Throws: ``FaultRemains`` if it is still there.
    func awaitEnd(within timeout: Duration?) async throws -> FaultEnd
    /// Lets the fault stay on a folder that its service has left.
    func forget(folder path: String, on machine: String)
}

/// The fault is still there after the recovery.
package struct FaultRemains: Error, CustomStringConvertible {
    /// How that is said.
    static let words = "the fault is still there"

    /// What shows it.
    let sign: String
    /// What to do if the fault only seems to be there.
    let next: String?
    /// The folder that it is on, if it harms nothing else.
    let folder: (machine: String, path: String)?

    package init(_ sign: String, next: String? = nil, folder: (machine: String, path: String)? = nil) {
        self.sign = sign
        self.next = next
        self.folder = folder
    }

    package var description: String { "\(Self.words): \(sign)" + (next.map { "; next: \($0)" } ?? "") }
}

/// What was found of a fault after the recovery, if that does not fail the case.
package enum FaultEnd: Sendable, Equatable {
    /// It was gone when the lab was healthy.
    case gone
    /// It went away only afterwards, so the recovery took until now.
    case goneLate
    /// It is not known to be gone, for this reason, and the case is unproven.
    case unproven(String)
    /// It is not known to be gone, but the case is judged without that, with this note.
    case noted(String)
}
