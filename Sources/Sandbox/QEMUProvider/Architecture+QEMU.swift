import Machines

extension Architecture {
    /// The QEMU program for this processor.
    var program: String {
        switch self {
        case .amd64: "qemu-system-x86_64"
        case .arm64: "qemu-system-aarch64"
        }
    }

    /// The serial console's name in the guest's kernel.
    var console: String {
        switch self {
        case .amd64: "ttyS0"
        case .arm64: "ttyAMA0"
        }
    }

    /// The machine model given to QEMU: one with PCI, so that both architectures use the same virtio devices.
    var machineModel: String {
        switch self {
        case .amd64: "q35"
        case .arm64: "virt"
        }
    }

    /// The processor model for an accelerator.
    ///
    /// Emulated x86 guests get no AVX: QEMU's emulation of it is slower than the code that programs choose
    /// without it.
    func processor(under accelerator: Accelerator) -> String {
        guard accelerator == .emulation else { return "host" }
        return switch self {
        case .amd64: "Westmere"
        case .arm64: "cortex-a72"
        }
    }
}
