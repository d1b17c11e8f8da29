import DrillKit
import DrillTesting
import Machines

extension LabBench {
    /// Restores the lab for a test that is no drill, and ends it afterwards, whatever the outcome.
    func visit<Value>(
        _ purpose: String, use: SandboxUse = .visit, _ body: (Sandbox) async throws -> Value
    ) async throws -> Value {
        let sandbox = try await workshop.builder.restore(checkpoint, purpose: purpose, use: use)
        return try await sandbox.closing(after: body)
    }
}
