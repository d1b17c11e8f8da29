import Testing

@testable import DrillLab
@testable import FaultsAndProbes
@testable import Provisioning

struct ProvisioningRecordTests {
    private let edited = ProvisioningRecord(done: ["a", "b", "c"], inputs: "now")

    @Test func goesOnFromTheStepThatFailedOrAnEarlierOneThatWasEdited() {
        #expect(ProvisioningRecord(done: ["a", "b"]).stepsToSkip(of: edited) == 2)
        #expect(ProvisioningRecord(done: ["a", "old"]).stepsToSkip(of: edited) == 1)
    }

    @Test func runsAllStepsOfAnUnhealthyLabAgainIfAFileWasEdited() {
        #expect(edited.stepsToSkip(of: edited) == 3)
        #expect(ProvisioningRecord(done: edited.done, inputs: "before").stepsToSkip(of: edited) == 0)
    }
}
