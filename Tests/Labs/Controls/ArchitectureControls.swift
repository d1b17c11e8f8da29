import Foundation
import Machines
import Testing

@testable import DrillKit
@testable import ProfileLab

/// An arm64 machine, as prod has them, boots under emulation until its agent answers.
///
/// Building its image takes half an hour if every program in it is emulated. So this runs only if ARM64=1 asks for it,
/// after `make setup ARM64=1`: `make controls ARM64=1 FILTER=Architecture`.
@Suite(
    .onRequest,
    .enabled(
        if: ProcessInfo.processInfo.environment["ARM64"] == "1", "ARM64=1 asks for an arm64 guest"))
struct ArchitectureControls {
    @Test func anArm64MachineBootsToItsAgent() async throws {
        let workshop = try Workshop()
        let builder = CheckpointBuilder(
            profile: OneMachine(of: ServicesProfile(folder: workshop.folder, architecture: .arm64).plan),
            cache: workshop.cache, runs: workshop.runs,
            tools: try workshop.checkout.tools(in: workshop.cache, for: .arm64),
            progress: BringUp(timings: workshop.cache.timings, say: Workshop.announce))
        let sandbox = try await builder.bootBlank(purpose: "an arm64 machine")
        try await sandbox.closing { sandbox in
            let machine = try sandbox.machine("pi1")
            #expect(try await machine.run("uname", "-m").stdout == "aarch64\n")
            // OpenBao is in no Debian package, so its arm64 build is checked too.
            #expect(try await machine.run("bao", "version").stdout.contains("OpenBao"))
        }
    }
}

/// A profile that has only the first machine of a plan, and does nothing on it.
private struct OneMachine: LabProfile {
    let plan: LabPlan
    let provisioningInputs: [String: String] = [:]

    init(of plan: LabPlan) {
        var plan = plan
        plan.machines = Array(plan.machines.prefix(1))
        plan.forwards = []
        self.plan = plan
    }

    func provision(_ sandbox: Sandbox, progress: BringUp) {}
    func awaken(_ sandbox: Sandbox, progress: BringUp) {}
    func handOver(_ sandbox: Sandbox) {}
    func verifyHealthy(_ sandbox: Sandbox, deadline: Duration) {}
}
