import ArgumentParser
import DrillEngine
import DrillLab
import Evidence
import Foundation
import Machines
import Runbooks

/// Breaks the lab for a person to recover by hand, and scores the recovery with the ledger.
struct Break: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        abstract: "Break the lab, recover it by hand, and get a score.",
        discussion: """
            Restores a lab, starts clients that write to it, injects the drill's fault and confirms it. Then \
            you recover the lab. Run `drillctl shell --sandbox ID` in another terminal: that shell is your \
            laptop. In this terminal you can type:
              on pi2      switch a machine on; `off pi2` switches it off
              plug pi2    plug its network cable back in
              new pi2     replace it with a blank machine that knows your key
              status      show what the lab looks like from outside
              done        you have finished; the clock stops if the lab is healthy
              give up     end the drill as failed; no write is read back
            When you are done and the lab is healthy, every write is read back, and the score is printed. \
            The evidence is stored separately, in evidence/by-hand.

            Exits 0 when the case passed, 1 when it did not.

            Example:
              $ drillctl break NodeKill --case pi2
              $ drillctl break VaultSeal --blind
            """)

    @Argument(help: "The drill's name; `drillctl explain` lists them.") var drill: String
    @Option(
        name: .customLong("case"),
        help: "Use the first case whose name contains this text. By default a random case.")
    var caseName: String?
    @Flag(help: "Do not show the fault or the runbook section.") var blind = false
    @OptionGroup var choice: ProfileChoice

    func run() async throws {
        let environment = try choice.environmentForRun()
        let cases = try CaseSelection.cases(
            of: environment.profile, drills: [drill], matching: caseName.map { [$0] } ?? [])
        let possible = cases.filter { environment.skipping($0) == nil }
        guard let one = caseName == nil ? possible.randomElement() : cases.first else {
            throw DrillError("\(drill) has no case that can be tried by hand on this provider")
        }
        if environment.skipping(one) != nil {
            throw DrillError("\(one.name) needs VMs", next: "add --provider qemu")
        }
        let blind = blind
        let scored = try await Interrupt.guarding("the broken lab") {
            try await Broken(environment: environment, one: one, isBlind: blind).untilRecovered()
        }
        let run = scored.evidence.folder.deletingLastPathComponent().deletingLastPathComponent()
        answer(try VerdictList(run: run).withLocalOutput.table())
        answer("evidence: \(scored.evidence.folder.path)")
        if scored.verdict.result != .passed { throw ExitStatus.no }
    }
}

/// A broken lab that a person is to recover.
private struct Broken: Sendable {
    /// The verdict on the person's recovery, and the evidence that holds it.
    typealias Score = (verdict: Verdict, evidence: EvidenceCase)

    let environment: DrillEnvironment
    let one: DrillCase
    let isBlind: Bool

    func untilRecovered() async throws -> Score {
        var plan = try environment.plan(drill: one.drill, case: one.name)
        plan.isByHand = true
        plan.settling = .seconds(8 * 3600)
        if isBlind { plan.say = { _ in } }
        let fixture = try await environment.prepare()
        tell("restoring a lab")
        try await fixture.awaitPlainQuietRuns(of: plan)
        let sandbox = try await fixture.builder.restore(
            fixture.checkpoint, purpose: "drillctl break \(one.drill)", use: .visit)
        return try await sandbox.closing { try await score(plan, on: $0, of: fixture) }
    }

    private func score(_ plan: DrillPlan, on sandbox: Sandbox, of fixture: DrillFixture) async throws -> Score
    {
        var draft = try await CurrentRun.on(.byHand).draft(of: fixture, proving: sandbox)
        draft.keepsLab = false
        let system = try environment.profile.system(in: sandbox)
        try WayIn.leave(to: system)
        let scenario = try system.scenario(of: one)
        let isBlind = isBlind
        return try await CaseRun.run(plan, on: system, draft: draft) { drill in
            try await drill.steadyState(of: scenario)
            try await drill.inject(scenario.fault)
            try await drill.confirm()
            let prompt = SwitchPrompt(system: system)
            Self.handOver(sandbox, plan, isBlind: isBlind)
            answer("type here:   \(prompt.wishes)")
            await drill.leaveToAPerson(scenario)
            try await prompt.whileOpen { try await drill.settle() }
            try await drill.checkLedger()
        }
    }

    /// Prints how to get in and, unless the drill is blind, the section to follow.
    private static func handOver(_ sandbox: Sandbox, _ plan: DrillPlan, isBlind: Bool) {
        if isBlind {
            answer("Something is broken. The runbook is \(plan.section.file).\n")
        } else {
            answer("\n\(plan.section.text)\n")
        }
        answer("your laptop: \(CommandLine.arguments[0]) shell --sandbox \(sandbox.id)")
        answer("secrets:     \(sandbox.safe)")
    }
}
