import Foundation
import Testing

@testable import HostDoctor
@testable import Machines

struct HostOfVMsTests {
    private let folder = FileManager.default.temporaryDirectory.appending(path: "doctor-\(UUID())").path

    @Test(arguments: [Accelerator.kvm, .emulation])
    func `a KVM that opens counts only if its trial has not chosen emulation`(chosen: Accelerator) throws {
        try FileManager.default.createDirectory(atPath: folder, withIntermediateDirectories: true)
        defer { try? FileManager.default.removeItem(atPath: folder) }
        let cache = Cache(root: folder)
        #expect(Emulation(by: cache, device: "/dev/null") == nil)
        let choice = AcceleratorChoice(
            accelerator: chosen, tried: ["kvm"], reason: "it took 29 s", subject: "")
        try JSONEncoder().encode(choice).write(to: URL(filePath: Emulation.memory(in: cache)))
        #expect(
            Emulation(by: cache, device: "/dev/null")?.reason
                == (chosen == .kvm ? nil : "a trial has chosen emulation: it took 29 s"))
    }

    @Test(arguments: [(3072, 8), (6144, 12), (12288, 16)])
    func `the advised size of a Mac's VM leaves room for its own programs`(machinesMB: Int, advised: Int)
        throws
    {
        defer { try? FileManager.default.removeItem(atPath: folder) }
        let host = HostLook(
            cache: Cache(root: folder), runs: try .open(environment: ["DRILL_RUNS": folder]),
            machinesMB: machinesMB)
        #expect(host.advisedGiB == advised)
    }
}
