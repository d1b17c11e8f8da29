package import Machines

extension VirtualMachines {
    /// Builds the image, and tries with it whether KVM is faster than emulation, unless that is known.
    package static func chooseAccelerator(for builder: CheckpointBuilder) async throws {
        _ = try await QEMURuntime(for: builder)
    }
}
