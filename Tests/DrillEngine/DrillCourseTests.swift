import DrillManifest
import Evidence
import Testing

@testable import DrillEngine

/// The verdict on a drill, by how far it came and what ended it.
@Suite struct DrillCourseTests {
    /// A drill in which every line was done, in time and without a loss.
    private func verdict(
        after ending: (any Error)? = nil, byHand: Bool = false,
        change: (inout Verdict, inout DrillCourse) -> Void = { _, _ in }
    ) -> Verdict {
        var draft = Verdict(drill: "VaultSeal", case: "sealed")
        draft.sandbox = .init(provider: "qemu", accelerator: "kvm", profile: "lab")
        draft.fault = .init(kind: "seal", target: "pi1", confirmed: true, seen: "pi1 sealed")
        (draft.recoverySeconds, draft.budgetSeconds) = (60, 60)
        var course = DrillCourse(isByHand: byHand)
        (course.isFollowed, course.isLedgerSound, course.hasSucceededStep) = (true, true, true)
        change(&draft, &course)
        return course.verdict(draft, after: ending)
    }

    @Test func passesWhenEveryLineWasDone() {
        #expect(verdict().result == .passed)
        #expect(verdict().reason == "the section brought the lab back, and nothing was lost")
        #expect(verdict(byHand: true).reason.hasPrefix("a person brought the lab back"))
    }

    @Test func namesItsStores() {
        let reason = verdict { draft, _ in draft.outageSeconds = ["disk": 0, "carts": 2] }.reason
        #expect(reason.hasSuffix("nothing was lost from carts, disk"))
    }

    @Test("A lab that came back although no step did anything shows nothing of the section")
    func idle() {
        func idle(byHand: Bool = false, _ change: (inout Verdict, inout DrillCourse) -> Void) -> Verdict {
            verdict(byHand: byHand) { draft, course in
                course.hasSucceededStep = false
                change(&draft, &course)
            }
        }
        let none = idle { _, _ in }
        #expect(none.result == .unproven && none.reason.hasPrefix("no step of the section ran"))
        let failed = idle { draft, _ in
            draft.steps = [.init(line: 4, role: .agent, command: "x", exit: 127, seconds: 0)]
        }
        #expect(failed.result == .unproven && failed.reason.hasPrefix("no step of the section succeeded"))
        #expect(idle { _, course in course.healsItself = true }.result == .passed)
        #expect(idle { draft, _ in draft.mutation = "empty section" }.result == .passed)
        #expect(idle(byHand: true) { _, _ in }.result == .passed)
    }

    @Test("There is no recovery time without a recovery")
    func recoveryTime() {
        #expect(verdict(after: DrillEnding.failed("the lab did not stay healthy")).recoverySeconds == nil)
        let doubted = verdict { _, course in course.doubt = (.faultRemains, "no answer") }
        #expect(
            doubted.result == .unproven && doubted.reason == "no answer" && doubted.recoverySeconds == nil)
        #expect(
            verdict { draft, _ in draft.recoverySeconds = 61 }.recoverySeconds == 61,
            "a late one is a recovery")
    }

    @Test("Whoever forgets a line does not pass")
    func forgotten() {
        let missing =
            [
                verdict { draft, _ in draft.fault?.confirmed = false }: "confirming its fault",
                verdict { draft, _ in draft.fault = nil }: "confirming its fault",
                verdict { _, course in course.isFollowed = false }: "following its section",
                verdict { draft, _ in draft.recoverySeconds = nil }: "waiting until the lab was healthy",
                verdict { _, course in course.isLedgerSound = false }: "checking its ledger",
            ] as KeyValuePairs
        for (verdict, line) in missing {
            #expect(verdict.result == .unproven)
            #expect(verdict.reason == "the drill ended without \(line)")
        }
    }

    @Test("What ended it decides, whatever was done before")
    func endings() {
        let late: (inout Verdict, inout DrillCourse) -> Void = { draft, _ in draft.recoverySeconds = 61 }
        let lost = verdict(after: DrillEnding.failed("vault: lost 3"), change: late)
        #expect(lost.result == .failed && lost.reason == "vault: lost 3")
        let unproven = verdict(after: DrillEnding.unproven("no mark on its disk"))
        #expect(unproven.result == .unproven && unproven.reason == "no mark on its disk")
        #expect(verdict(after: CancellationError()).result == .unproven)
        #expect(verdict(after: CancellationError()).reason == Verdict.wasCutOff)
        #expect(verdict(after: DrillError("pi1 is late")).result == .unproven)
    }

    @Test(
        "Who is late fails where machines are as quick as prod's, and proves nothing on emulated ones",
        arguments: [("kvm", Verdict.Result.failed), ("emulation", .unproven)])
    func late(accelerator: String, expected: Verdict.Result) {
        let late = verdict { draft, _ in
            draft.sandbox.accelerator = accelerator
            draft.recoverySeconds = 61
        }
        #expect(late.result == expected)
        #expect(late.reason.hasPrefix("recovery took 1 min 01 s, the budget is 1 min 00 s"))
        #expect(verdict { draft, _ in draft.sandbox.accelerator = accelerator }.result == .passed)
    }
}
