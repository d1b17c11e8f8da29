package import DrillEngine
package import Machines

/// Something that a manifest has done to a lab: a fault, a backup, or a step after the boot.
package protocol Action: Sendable {
    /// What it does, in a few words.
    var summary: String { get }
    /// What it hits.
    var target: String { get }
    /// What a provider must be able to represent for it.
    var needs: Set<Capability> { get }
    /// Whether the machines must enforce limits for it.
    var needsLimits: Bool { get }
    /// Whether the lab must be changed for it before the first survey.
    var arrangesLab: Bool { get }
    /// The probes that see it as a fault, so that a case needs none of its own.
    var confirmations: [ConfirmProbe] { get }

    /// Makes that change, and returns whether a machine has booted for that.
    func arrange(in testbed: Testbed) async throws -> Bool
    /// Does what is slow and harms nothing, ahead of ``perform(in:)``.
    func prepare(in testbed: Testbed) async throws
    /// Does it.
    func perform(in testbed: Testbed) async throws
    /// Checks the traces that only this action knows of, and tells what was seen; nil if it leaves none.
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
    /// Prepares and performs one after the other.
    package func run(in testbed: Testbed) async throws {
        for action in self {
            try await action.prepare(in: testbed)
            try await action.perform(in: testbed)
        }
    }
}
