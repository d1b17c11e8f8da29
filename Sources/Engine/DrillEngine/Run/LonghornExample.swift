import Basics
import DrillLab
import DrillManifest
import HostDoctor
import Machines
import QEMUProvider

extension DrillEnvironment {
    /// On emulated machines, Longhorn's own timeouts end its requests.
    ///
    /// That would show only after hours.
    package var needsKVM: Bool {
        checkout.isLonghornExample && settings.variables["DRILL_ACCELERATOR", default: ""].isEmpty
    }

    func requireKVMForLonghorn(device: String = "/dev/kvm") throws {
        guard needsKVM, let emulation = Emulation(by: cache, device: device) else { return }
        throw DrillError("profile \(profile.name) needs KVM, but \(emulation.reason)", next: emulation.remedy)
    }

    /// Nested KVM can be slower than emulation, which only a trial with the lab's image shows.
    func requireFastKVMForLonghorn(tryingImageOf builder: CheckpointBuilder) async throws {
        guard needsKVM else { return }
        try await VirtualMachines.chooseAccelerator(for: builder)
        try requireKVMForLonghorn()
    }
}
