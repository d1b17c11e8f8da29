import Basics
import Evidence
import Findings

/// Finds what would break a changed workload later: a probe that kills it, a lease that ends, or production itself.
struct WorkloadCheck: Check {
    private let workloads: WorkloadRecord
    private let after: [Workload]

    init?(_ judged: JudgedCase) {
        guard let workloads = judged.record.change?.workloads, let after = workloads.after else { return nil }
        self.workloads = workloads
        self.after = after
    }

    let name: String? = "pods"

    var success: String? {
        "no lease is newly left to end, and \(workloads.trials.count.counting("probe")) of new containers were tried"
    }

    var findings: [any CaseFinding] {
        let probes = workloads.trials.filter { $0.error != nil || !$0.wasTried }.map {
            WorkloadFinding(kind: .probe($0), wait: workloads.wait)
        }
        let hazards = (workloads.hazards?.all ?? []).map { hazard -> any CaseFinding in
            guard let question = hazard.question, !hazard.isInBase else {
                return WorkloadFinding(kind: .hazard(hazard), isInBase: hazard.isInBase)
            }
            return PlainFinding(
                .doubt(check: question), .answers, "kubernetes: \(hazard.label)", hazard.detail)
        }
        return probes + hazards + leases + rollingUpdates
    }

    private var leases: [any CaseFinding] {
        after.flatMap { workload in
            workload.leasesWithoutRestart.filter { !workloads.isOld($0, of: workload) }.map {
                finding(of: $0, in: workload)
            }
        }
    }

    private func finding(of lease: Workload.Lease, in workload: Workload) -> any CaseFinding {
        if lease.isReadOnce { return WorkloadFinding(kind: .lease(lease, of: workload.name)) }
        func found(_ kind: PlainFinding.Kind, _ text: String) -> PlainFinding {
            PlainFinding(
                kind, .answers, "kubernetes: lease of \(workload.name)",
                "in the Secret \(lease.secret) \(text)")
        }
        if lease.hasReloader == true {
            let others = workloads.before.flatMap(\.leasesWithoutRestart)
            let isKnown =
                others.contains { $0.hasReloader == true } || after.contains { $0.name.contains("reloader") }
            let check = "Check that production has such a controller"
            return found(
                isKnown ? .effect(.changed) : .doubt(check: check),
                "is renewed only if a reloader restarts the pods")
        }
        let doubt = PlainFinding.Kind.doubt(check: "Check yourself that the app reads the file again")
        return switch workloads.rotations?[workload.secret(of: lease)] ?? .notTried("the case has ended") {
        case .recovered: found(.effect(.changed), "was rotated, and the app has read its file again")
        case .staysBroken(let error):
            found(
                .harm(remedy: "Name the workload under `rolloutRestartTargets`."),
                "was rotated, and the app has not read its file again: \(error)")
        case .unnoticed: found(doubt, "was ended, but no probe and no page shows that")
        case .notTried(let why): found(doubt, "could not be rotated: \(why)")
        }
    }

    /// Whether the new pod lands on the claim's node is a matter of chance, so no trial can tell.
    private var rollingUpdates: [PlainFinding] {
        after.compactMap { workload in
            let old = workloads.before.first { $0.name == workload.name }
            let isOld = Set(workload.contestedClaims).isSubset(of: old?.contestedClaims ?? [])
            guard !workload.contestedClaims.isEmpty, !isOld || old?.template != workload.template else {
                return nil
            }
            return PlainFinding(
                isOld
                    ? .ofBase
                    : .doubt(check: "Use the strategy `Recreate`, or check that its pods stay on one node"),
                .answers, "kubernetes: rolling update of \(workload.name)",
                "may never end, since only one node can have the claim \(workload.contestedClaims.inWords)"
                    + (isOld ? ", as before the change" : ""))
        }
    }

    func report(in verdict: inout Verdict) {
        let untried = workloads.probesBrokenInBase.filter { !workloads.trials.map(\.name).contains($0) }
        guard !untried.isEmpty else { return }
        verdict.noteOnce(
            "These fail or cannot be sent even without the change, and were not tried: \(untried.inWords).")
    }
}

private struct WorkloadFinding: CaseFinding {
    enum Kind {
        case probe(WorkloadRecord.Trial)
        /// The pods read this lease only at their start, and nothing restarts them.
        case lease(Workload.Lease, of: String)
        case hazard(Hazards.Hazard)

    }

    let kind: Kind
    var isInBase = false
    var wait: Objection.Wait?

    let aspect = Verdict.Cause.answers
    /// A container that is about to be killed would confuse the later checks.
    var isFinal: Bool { isCertain }
    var isCertain: Bool { if case .probe(let trial) = kind { trial.wasTried } else { true } }

    var subject: String {
        switch kind {
        case .probe(let trial): "kubernetes: \(trial.name)"
        case .lease(_, let workload): "kubernetes: lease of \(workload)"
        case .hazard(let hazard): "kubernetes: \(hazard.label)"

        }
    }

    func entries(among declared: Declarations) -> [String] { isCertain ? declared.matching(subject) : [] }
    var listedAs: Verdict.ChangeReport.Effect.Kind? { isCertain ? .lost : nil }

    var detail: String? {
        switch kind {
        case .probe(let trial): "fails, so the container will be killed: \(trial.error ?? "")"
        case .lease(let lease, _):
            "will end: its pods read the Secret \(lease.secret) only at their start, and no `rolloutRestartTargets` restarts them"
        case .hazard(let hazard): hazard.detail

        }
    }

    var words: Explanation {
        switch kind {
        case .probe(let trial) where !trial.wasTried:
            "the \(trial.name) could not be tried: \(trial.error ?? "")"

        default: "\(subject) \(detail ?? "")"
        }
    }

    static func wording(of findings: [Self], in judged: JudgedCase) -> Wording {
        var wording = Wording(of: findings)
        guard findings[0].isCertain else { return wording }
        wording.suggestion = Suggestion(
            remedy: "Correct the change.", condition: "Only if production differs in this,",
            entries: findings.map(\.subject).distinct)
        return wording
    }
}
