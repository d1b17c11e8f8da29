/// What runs the guests' instructions.
public enum Accelerator: String, Sendable, Codable {
    /// Linux's KVM.
    case kvm
    /// QEMU's own translation of every instruction (TCG).
    case emulation
}

/// Which accelerator was chosen for this host, and what was seen.
public struct AcceleratorChoice: Sendable, Codable {
    /// The accelerator that the machines run on.
    public let accelerator: Accelerator
    /// The accelerators that a guest kernel was started under, or that were found absent.
    public let tried: [String]
    /// The reason for the choice, such as what a guest kernel did under the faster accelerator.
    public let reason: String
    /// The host's boot and QEMU's version for which the choice is valid; with others, it is made again.
    package let subject: String

    package init(accelerator: Accelerator, tried: [String], reason: String, subject: String) {
        self.accelerator = accelerator
        self.tried = tried
        self.reason = reason
        self.subject = subject
    }
}
