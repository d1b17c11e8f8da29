import Testing

@testable import DrillLab
@testable import FaultsAndProbes
@testable import Provisioning

/// Whatever a play could read is in the checkpoint's key, or hidden from plays.
struct ProvisioningInputsTests {
    private let fixture: ProfileFixture

    init() throws { fixture = try ProfileFixture() }

    @Test func `a runbook's files and a probe's script are in the key, since plays may install them`() throws
    {
        for file in ["scripts/start.sh", "checks/up.sh"] { try fixture.write("true", to: file) }
        let inputs = ProvisioningInputs(
            of: try fixture.load(
                replacing: "probes:",
                with: "runbook: {files: [scripts]}\nprobes:\n  up: {script: checks/up.sh}"))
        #expect(inputs.paths["profile/scripts"] != nil && inputs.paths["profile/checks"] != nil)
        #expect(inputs.hidden == ["CLUSTER_RECOVERY.md", "faults/prepare.sh", "parity.yml", "profile.yml"])
    }

    @Test func `a file for drills is in the key once a play names it, and a comment does not`() throws {
        try fixture.write("", to: "faults/other.sh")
        try fixture.write(
            "# See parity.yml.\n- copy: src=../CLUSTER_RECOVERY.md dest=/root\n- script: ../faults/other.sh\n",
            to: "plays/site.yml")
        let inputs = ProvisioningInputs(of: try fixture.load())
        #expect(
            inputs.paths["profile/CLUSTER_RECOVERY.md"] != nil
                && inputs.paths["profile/faults/other.sh"] != nil)
        #expect(inputs.hidden == ["faults/prepare.sh", "parity.yml", "profile.yml"])
    }
}
