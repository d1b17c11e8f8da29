import Basics
import Evidence

/// The most urgent reason why a change is refused, and the step that removes it.
struct Refusal {
    /// How the user has called the gate, so that each advised command judges the same change.
    struct Call {
        /// Such as `drillctl gate --base main`.
        var command = "drillctl gate"
        /// The digests that were given with `--decided`.
        var decided: [String] = []
        /// The commit for `drillctl apply --base`.
        var base = "BASE"
        /// The digest that a person must approve next; nil if nothing waits for that.
        var digestToApprove: String?

        fileprivate func command(with options: [String], deciding more: [String] = []) -> String {
            let digests = (decided + more).joined(separator: ",")
            return ([command] + options + (digests.isEmpty ? [] : ["--decided", digests]))
                .joined(separator: " ")
        }
    }

    private typealias Blocked = (run: RequiredRun, case: RequiredRun.Case, obstacle: Obstacle)

    let reason: String
    /// What the user can do instead of ``next``.
    var alternatives: [String] = []
    let next: String

    var steps: [String] { alternatives + [next] }

    /// Returns nil if the change is accepted.
    static func of(_ decision: Decision, under configuration: GateConfiguration, for call: Call) -> Refusal? {
        guard !decision.isAccepted else { return nil }
        let blocked = decision.drills.flatMap { run in
            run.cases.flatMap { one in one.obstacles.map { Blocked(run, one, $0) } }
        }
        if let refusal = forDamagedEvidence(in: decision) ?? forFailure(among: blocked) { return refusal }
        // With its files approved, a change is judged by its own rules, which may remove any other objection.
        if decision.unapprovedPaths.isEmpty {
            let problem = decision.problems.first ?? blocked.compactMap(\.obstacle.problem).first
            if let refusal = problem.map(Refusal.init) ?? forUnprovenRun(among: blocked, call: call) {
                return refusal
            }
        }
        return forMissingEvidence(in: decision, under: configuration, call: call)
    }

    /// Until the evidence is repaired, it is unknown what else is missing.
    private static func forDamagedEvidence(in decision: Decision) -> Refusal? {
        guard let repair = decision.repairs.first else { return nil }
        return Refusal(
            reason: "the evidence does not verify", alternatives: Array(decision.repairs.dropFirst()),
            next: repair)
    }

    private static func forFailure(among blocked: [Blocked]) -> Refusal? {
        guard let failed = blocked.first(where: { $0.obstacle.setback?.hasFailed == true })
        else { return nil }
        let culprits = failed.run.section == nil ? "the change" : "the change, the runbook or the case"
        return Refusal(
            reason: "\(name(of: failed)) has failed: \(cause(of: failed.obstacle))",
            next: "correct \(culprits), and commit that")
    }

    private static func forUnprovenRun(among blocked: [Blocked], call: Call) -> Refusal? {
        guard let unproven = blocked.first(where: { $0.obstacle.setback != nil }) else { return nil }
        return Refusal(
            reason: "\(name(of: unproven)) is unproven: \(cause(of: unproven.obstacle))",
            next: unproven.obstacle.setback?.advice ?? call.command(with: ["--run"]))
    }

    private static func forMissingEvidence(
        in decision: Decision, under configuration: GateConfiguration, call: Call
    ) -> Refusal {
        let commands = RunCommands.all(for: decision, under: configuration, base: call.base)
        let toRun = decision.drills.filter { run in
            run.cases.flatMap(\.obstacles).contains { $0.remedy != .approval }
        }
        let verdicts = "a verdict is missing for \(toRun.map(\.drill).distinct.inWords)"
        let run = toRun.isEmpty ? [] : ["--run"]
        guard let digest = call.digestToApprove else {
            return Refusal(reason: verdicts, alternatives: commands, next: call.command(with: run))
        }
        let files = decision.unapprovedPaths
        let subject =
            files.isEmpty
            ? decision.drills.flatMap(\.toApprove).distinct.inBrief
            : decision.unapprovedFiles.map { "\($0.why) \($0.paths.inBrief)" }.joined(separator: "; ")
        let only = decision.problems.isEmpty ? "only " : ""
        return Refusal(
            reason: toRun.isEmpty
                ? "\(only)your approval is missing: \(subject)" : "your approval is missing, and \(verdicts)",
            alternatives: commands + ["without a key: \(call.command(with: run, deciding: [digest]))"],
            next: "review \(files.isEmpty ? "what the change has done" : "these files"), then sign with: "
                + call.command(with: run + ["--approve", digest]))
    }

    private static func name(of blocked: Blocked) -> String {
        let isCaseOfDrill = blocked.run.section != nil
        if isCaseOfDrill { return "\(blocked.run.drill) / \(blocked.case.name)" }
        guard blocked.run.isApply else { return blocked.run.drill }
        return blocked.case.changeCase == .plain ? "the change" : blocked.case.name
    }

    /// The first fact is often only the kind of harm, and the second says where it is.
    private static func cause(of obstacle: Obstacle) -> String {
        (obstacle.setback?.facts ?? []).prefix(2).joined(separator: "; ")
    }
}

extension Refusal {
    init(_ problem: Problem) { self.init(reason: problem.reason, next: problem.next) }
}
