import DrillKit
import DrillTesting
import Evidence
import Runbooks
import Testing

/// Drills of NodeKill that must not pass: a step of the section is missing, or the power stays on.
@Suite(.onRequest, .lab())
struct NodeKillControls {
    /// The machine that neither leads Vault nor runs the app, so that the others have the least to take over.
    static let quietest = Control(experiment: .nodeKill, name: "pi2, not leading")

    @Test func aPowerThatStaysOnIsUnproven() async throws {
        let verdict = try await Self.quietest.verdict("fault switched off", fault: SwitchedOff.init)
        #expect(verdict.result == .unproven)
        #expect(verdict.reason.contains("still reaches pi2"), "\(verdict.reason)")
    }

    /// Removals that still pass, each with its reason.
    static let mayGo = [
        "Wait until each machine lets you in": "the next step waits for its Vault, which comes up later",
        "If the app answers nobody": "here it answers: pi2 does not run it",
        "If the app was moved": "here it was not; the case of pi1 cut off fails without it, below",
        "If somebody took one of them out":
            "here nobody did; the case that was declared dead fails without it",
        "Wait until all three nodes": "settling checks the voters all the same",
        "If the app has no database": "here it has: its machine was not restarted",
        "Wait until the app says": "settling asks the app all the same",
    ]

    /// Steps that only some runs need, each with its reason; without one, a drill passes or fails by chance.
    static let aMatterOfLuck = [
        "Wait until all three replicas":
            "an upload that was cut off before its name was synced heals only when somebody asks for it by name"
    ]

    /// If the app's machine is down, nobody has the app until the machine is back, unless somebody starts it elsewhere.
    @Test func anAppThatNobodyMovesIsFoundOut() async throws {
        let verdict = try await Control(experiment: .nodeKill, name: "pi1, not leading")
            .fails(without: "If the app answers nobody")
        #expect(verdict.reason.contains("should survive this fault"), "\(verdict.reason)")
    }

    /// A machine that was only cut off still runs the app, so after a move two machines would answer to its name.
    @Test func anAppThatWasMovedDoesNotStopByItself() async throws {
        let verdict = try await Control(experiment: .nodeKill, name: "pi1, cut off")
            .fails(without: "If the app was moved")
        #expect(verdict.reason.contains("the app runs in one place"), "\(verdict.reason)")
    }

    /// Only a machine that was declared dead needs this step.
    @Test func aMachineDeclaredDeadDoesNotJoinByItself() async throws {
        try await Control(experiment: .nodeKill, name: "pi1, declared dead")
            .fails(without: "have it join anew")
    }

    /// Compares the clock, but does not set it.
    static let clockNotSet = Edit(of: "date --utc --set") { _ in "true" }

    /// A node whose clock is a year behind accepts no certificate, so it cannot follow the leader.
    @Test func aClockThatNobodySetsIsFoundOut() async throws {
        let verdict = try await Control(experiment: .nodeKill, name: "pi3, comes back with a clock")
            .verdict("clock not set") { plan in
                plan.section = plan.section.editing(Self.clockNotSet)
            }
        #expect(verdict.result == .failed)
        #expect(verdict.steps.last?.command.contains("autopilot") == true, "\(verdict.reason)")
    }

    @Test(
        "each step removed in turn", arguments: Self.quietest.inTurn.filter { !$0.isAmong(aMatterOfLuck) })
    func removed(_ removal: Removal) async throws {
        try await Self.quietest.fails(without: removal, butFor: Self.mayGo)
    }
}
