/// What runs the guests' instructions.
package enum Accelerator: String, Sendable, Codable {
    /// Linux's KVM.
    case kvm
    /// QEMU's own translation of every instruction (TCG).
    case emulation
}

/// Which accelerator was chosen for this host, and what was seen.
package struct AcceleratorChoice: Sendable, Codable {
    /// The accelerator that the machines run on.
    package let accelerator: Accelerator
    /// The accelerators that were tried with a guest kernel, or were found to be missing.
    package let tried: [String]
    /// The reason for the choice, such as what a guest kernel did under the faster accelerator.
    package let reason: String
    /// Identifies the host's current boot and QEMU's version; if either changes, the choice is made again.
    package let subject: String

    package init(accelerator: Accelerator, tried: [String], reason: String, subject: String) {
        self.accelerator = accelerator
        self.tried = tried
        self.reason = reason
        self.subject = subject
    }
}
