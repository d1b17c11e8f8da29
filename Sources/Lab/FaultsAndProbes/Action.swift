package import Machines
package import Provisioning

/// Something that a manifest does to a lab: a fault, a backup, or a step after the boot.
package protocol Action: Sendable {
    /// What it does, in a few words.
    var summary: String { get }
    /// What the action affects, such as a machine or a claim.
    var target: String { get }
    /// The capabilities that a provider must have to run the action.
    var needs: Set<Capability> { get }
    /// Whether the action needs machines that enforce resource limits.
    var needsLimits: Bool { get }
    /// Whether the action needs ``arrange(in:)`` to change the lab before the first survey.
    var arrangesLab: Bool { get }
    /// The probes that confirm the action as a fault, so that a case needs no `confirm` of its own.
    var confirmations: [ConfirmProbe] { get }

    /// Changes the lab as the action needs it, and returns whether that rebooted a machine.
    func arrange(in testbed: Testbed) async throws -> Bool
    /// Does the slow but harmless work before ``perform(in:)``.
    func prepare(in testbed: Testbed) async throws
    func perform(in testbed: Testbed) async throws
    /// Checks the traces that the action has left, such as marks on a disk, and describes them; nil if it leaves none.
    func traces(in testbed: Testbed) async throws -> String?
}

extension Action {
    package var needs: Set<Capability> { [] }
    package var needsLimits: Bool { false }
    package var arrangesLab: Bool { false }
    package var confirmations: [ConfirmProbe] { [] }
    package func arrange(in testbed: Testbed) async throws -> Bool { false }
    package func prepare(in testbed: Testbed) async throws {}
    package func traces(in testbed: Testbed) async throws -> String? { nil }
}

extension [any Action] {
    /// Prepares and performs each action in turn.
    package func run(in testbed: Testbed) async throws {
        for action in self {
            try await action.prepare(in: testbed)
            try await action.perform(in: testbed)
        }
    }
}
