import Basics
import DrillLab
import DrillManifest
import Foundation

extension DrillEnvironment {
    /// Refuses to build the lab of the Longhorn example without KVM, unless DRILL_ACCELERATOR says otherwise.
    ///
    /// On emulated machines, Longhorn's own timeouts end its requests. That would show only after hours.
    func requireKVMForLonghorn(device: String = "/dev/kvm") throws {
        guard checkout.isLonghornExample, settings.variables["DRILL_ACCELERATOR", default: ""].isEmpty,
            access(device, R_OK | W_OK) != 0
        else { return }
        let exists = FileManager.default.fileExists(atPath: device)
        throw DrillError(
            "profile \(profile.name) needs KVM, but \(exists ? "this user may not open" : "this host has no") \(device)",
            next: exists
                ? "run `sudo usermod -aG kvm \(NSUserName())`, and log in again" : "use a host with KVM")
    }
}
