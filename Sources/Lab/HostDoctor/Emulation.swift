import Foundation
package import Machines

/// Why the VMs of this host are emulated.
package struct Emulation {
    package let reason: String
    package let remedy: String

    /// Nil if KVM is used, or has not been tried yet.
    ///
    /// A trial needs an image, so the first build of a lab makes it.
    package init?(by cache: Cache, device: String = "/dev/kvm") {
        let memory = Self.memory(in: cache)
        if !FileManager.default.fileExists(atPath: device) {
            reason = "this host has no \(device)"
            remedy = "use a host with KVM"
        } else if access(device, R_OK | W_OK) != 0 {
            reason = "this user may not open \(device)"
            remedy = "run `sudo usermod -aG kvm \(NSUserName())`, and log in again"
        } else if let choice = saved(AcceleratorChoice.self, at: memory), choice.accelerator == .emulation {
            reason = "a trial has chosen emulation: \(choice.reason)"
            remedy =
                "use a host with a faster KVM; if this one was busy then, remove \(memory) for a new trial"
        } else {
            return nil
        }
    }

    static func memory(in cache: Cache) -> String {
        "\(cache.root)/accelerator-\(Architecture.host.rawValue).json"
    }
}
