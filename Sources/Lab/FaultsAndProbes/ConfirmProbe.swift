import Boundary
import DrillManifest
import Machines
package import Provisioning
package import StrictYAML

/// A probe under a case's `confirm`: it must not hold before the fault, must hold with it, and must not hold afterwards.
package struct ConfirmProbe: Sendable {
    /// The result of asking the probe once.
    package enum Answer: Equatable {
        /// The fault is there; the value says what was seen.
        case holds(String)
        case doesNotHold
        /// The probe timed out or could not be run, and so proves nothing; the value is the error.
        case none(String)
    }

    /// The keys that a `confirm` entry takes besides the probe's own.
    static let keys = ["within", "history"]

    package let probe: any Probe
    /// How long the fault may take to appear, and to disappear.
    package let within: Duration
    /// Whether the probe reads what has happened, such as a log, so that it still holds after a recovery.
    package let readsHistory: Bool
    /// The folder that the fault affects, if it affects nothing else.
    package var folder: MachineFolder?

    /// - Parameter forSign: Whether the answer has the words of `Probe.sign(in:)`.
    package func ask(in testbed: Testbed, forSign: Bool = false) async throws -> Answer {
        do {
            return .holds(try await forSign ? probe.sign(in: testbed) : probe.check(in: testbed))
        } catch {
            try Task.checkCancellation()
            let isSilent =
                switch error {
                case let error as NotYet: error.isTimeout
                case let error as DrillError: error.isTimeout
                default:
                    error is ControlError || error is MachineError || error is WaitError
                        || error is BoundaryError
                }
            return isSilent ? .none("\(error)") : .doesNotHold
        }
    }

    /// Asks until the fault is gone or the time is over; returns the last answer, and whether the probe held at any time.
    ///
    /// A fault such as packet loss shows only now and then. So it counts as gone after two misses in a row, or after five if
    /// the probe has held during this wait.
    package static func awaitEnd(
        within timeout: Duration, every pause: Duration, _ ask: () async throws -> Answer
    ) async throws -> (answer: Answer, hasHeld: Bool) {
        let deadline = ContinuousClock.now + timeout
        var misses = 0
        var hasHeld = false
        while true {
            let answer = try await ask()
            if case .holds = answer { hasHeld = true }
            misses = answer == .doesNotHold ? misses + 1 : 0
            if misses == (hasHeld ? 5 : 2) || (misses == 0 && .now >= deadline) { return (answer, hasHeld) }
            if misses == 0 { try await Task.sleep(for: pause) }
        }
    }
}

extension ConfirmProbe {
    package init(_ node: YAMLNode, _ components: Components) throws {
        let keys = try node.anyMapping()
        try self.init(
            probe: components.probe(node, more: Self.keys),
            within: keys["within"]?.duration() ?? .seconds(60),
            readsHistory: keys["history"]?.bool() ?? false)
    }
}
