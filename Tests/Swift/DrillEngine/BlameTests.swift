import Operator
import Testing

@testable import DrillEngine
@testable import Machines

/// Who is to blame when a manual action at the machines fails: the runbook (nil) or the host.
@Suite struct BlameTests {
    private func late(_ operation: String) -> ControlError {
        ControlError(
            kind: .timedOut, peer: "pi1", operation: operation, elapsed: .seconds(300), detail: "nothing")
    }

    @Test(arguments: [(ManualAction.bringBack, true), (.powerCycle, true), (.replace, false)])
    func aMachineThatDoesNotBootIsTheRunbooksUnlessItIsBlank(_ action: ManualAction, _ isRunbooks: Bool) {
        let ending = SectionPlayer.ending(ofManualStep: late(ControlError.synchronising), at: action)
        #expect((ending == nil) == isRunbooks)
    }

    @Test func anyOtherLateAnswerIsTheHosts() {
        #expect(SectionPlayer.ending(ofManualStep: late("cont"), at: .bringBack) != nil)
    }
}
