import Machines
import Testing

@testable import QEMUProvider

struct AcceleratorTests {
    @Test func theFasterOneIsChosen() {
        func choice(_ kvm: Accelerator.Trial, _ emulation: Accelerator.Trial) -> Accelerator {
            Accelerator.faster(kvm: kvm, emulation: emulation).accelerator
        }
        #expect(choice(.finished(seconds: 1), .finished(seconds: 9)) == .kvm)
        #expect(choice(.finished(seconds: 25), .finished(seconds: 9)) == .emulation)
        #expect(choice(.finished(seconds: 25), .unfinished) == .kvm)
        #expect(choice(.unfinished, .unfinished) == .emulation)
    }

    @Test func theVariableOverridesTheTrial() async throws {
        func choose(_ value: String) async throws -> Accelerator {
            try await Accelerator.choose(
                architecture: .host, image: "/nowhere", rememberedIn: "/nowhere",
                environment: ["DRILL_ACCELERATOR": value]
            ).accelerator
        }
        #expect(try await [choose("kvm"), choose("emulation")] == [.kvm, .emulation])
        await #expect(throws: MachineError.self) { try await choose("tcg") }
    }
}
