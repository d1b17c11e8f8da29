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
        let hazards = (workloads.hazards?.all ?? []).map {
            WorkloadFinding(kind: .hazard($0), isInBase: $0.isInBase)
        }
        return probes + leases + hazards + rollingUpdates
    }

    private func earlier(_ workload: Workload) -> Workload? {
        workloads.before.first { $0.name == workload.name }
    }

    private var leases: [WorkloadFinding] {
        after.flatMap { workload in
            workload.leasesWithoutRestart.map { lease in
                WorkloadFinding(
                    kind: .lease(lease, of: workload.name),
                    isInBase: earlier(workload)?.leasesWithoutRestart.contains(lease) == true)
            }
        }
    }

    private var rollingUpdates: [WorkloadFinding] {
        after.filter { !$0.contestedClaims.isEmpty }.map { workload in
            let old = earlier(workload)
            let isUntouched =
                old?.template == workload.template && old?.contestedClaims == workload.contestedClaims
            return WorkloadFinding(kind: .rollingUpdate(workload), isInBase: isUntouched)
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
        /// Nothing restarts the workload when this lease ends.
        case lease(Workload.Lease, of: String)
        case hazard(Hazards.Hazard)
        /// An old and a new pod need the same claim, which only one node can have.
        case rollingUpdate(Workload)
    }

    let kind: Kind
    var isInBase = false
    var wait: Objection.Wait?

    let aspect = Verdict.Cause.answers
    /// A container that is about to be killed would confuse the later checks.
    var isFinal: Bool { isCertain }
    var isCertain: Bool { if case .probe(let trial) = kind { trial.wasTried } else { true } }

    var isHarmless: Bool {
        switch kind {
        case .probe: false
        case .lease(let lease, _): !lease.isReadOnce
        case .hazard(let hazard): !hazard.isRefused
        case .rollingUpdate: true
        }
    }

    var subject: String {
        switch kind {
        case .probe(let trial): "kubernetes: \(trial.name)"
        case .lease(_, let workload): "kubernetes: lease of \(workload)"
        case .hazard(let hazard): "kubernetes: \(hazard.label)"
        case .rollingUpdate(let workload): workload.name
        }
    }

    private var isHarm: Bool { isCertain && !isHarmless }
    func entries(among declared: Declarations) -> [String] { isHarm ? declared.matching(subject) : [] }
    var listedAs: Verdict.ChangeReport.Effect.Kind? { isHarm ? .lost : nil }

    var detail: String? {
        switch kind {
        case .probe(let trial): "fails, so the container will be killed: \(trial.error ?? "")"
        case .lease(let lease, _):
            "will end: its pods read the Secret \(lease.secret) only at their start, and no `rolloutRestartTargets` restarts them"
        case .hazard(let hazard): hazard.detail
        case .rollingUpdate(let workload):
            "has a rolling update, but only one node can have the claim \(workload.contestedClaims.inWords). A new pod on another node would never start. Use the strategy `Recreate`"
        }
    }

    var words: Explanation {
        switch kind {
        case .probe(let trial) where !trial.wasTried:
            "the \(trial.name) could not be tried: \(trial.error ?? "")"
        case .lease(let lease, let workload) where !lease.isReadOnce:
            "Nothing restarts \(workload) when the lease of the Secret \(lease.secret) ends, so the app must read that file again by itself"
        default: "\(subject) \(detail ?? "")"
        }
    }

    var warning: String? { isInBase ? nil : "\(words.sentence)." }

    static func wording(of findings: [Self], in judged: JudgedCase) -> Wording {
        var wording = Wording(of: findings)
        guard findings[0].isCertain else { return wording }
        wording.suggestion = Suggestion(
            remedy: "Correct the change.", condition: "Only if production differs in this,",
            entries: findings.map(\.subject).distinct)
        return wording
    }
}
