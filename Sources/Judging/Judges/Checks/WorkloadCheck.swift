import Basics
import Evidence
import Surveys

/// Finds what would break a changed workload later: a probe that kills it, a lease that ends, or production itself.
struct WorkloadCheck: Check {
    private struct Finding {
        /// The entry of `--may-differ` that allows it.
        let label: String
        let detail: String

        var sentence: String { "\(label) \(detail)" }
    }

    private let workloads: WorkloadRecord
    private let after: [Workload]
    private let declarations: Declarations

    private init?(_ record: CaseRecord) {
        guard let workloads = record.change?.workloads, let after = workloads.after else { return nil }
        self.workloads = workloads
        self.after = after
        declarations = Declarations(patterns: record.rules?.mayDiffer ?? [])
    }

    static func result(of judged: JudgedCase, filling verdict: inout Verdict) -> CheckResult {
        guard let check = WorkloadCheck(judged.record) else { return CheckResult() }
        for warning in check.warnings { verdict.warn(warning) }
        if let note = check.noteOnUntriedProbes { verdict.noteOnce(note) }
        let findings = check.failedProbes + check.endingLeases + check.hazards(areRefused: true)
        for finding in findings {
            let kind: Verdict.ChangeReport.Effect.Kind = check.isDeclared(finding) ? .declared : .lost
            verdict.change?.insert(.init(kind, finding.label, finding.detail))
        }
        let probes = check.workloads.trials.count.counting("probe")
        return CheckResult(
            name: "pods", objections: [check.failure, check.doubt].compactMap(\.self),
            success: "no lease is newly left to end, and \(probes) of new containers were tried",
            usedDeclarations: findings.flatMap { judged.declarations.matching($0.label) })
    }

    /// Whether the change is certain to fail.
    ///
    /// A container that is about to be killed would confuse the later checks.
    static func hasFailed(_ record: CaseRecord) -> Bool {
        WorkloadCheck(record)?.failure != nil
    }

    private func isDeclared(_ finding: Finding) -> Bool { !declarations.matching(finding.label).isEmpty }

    private func earlier(_ workload: Workload) -> Workload? {
        workloads.before.first { $0.name == workload.name }
    }

    private var failedProbes: [Finding] {
        workloads.trials.filter(\.wasTried).compactMap { trial in
            trial.error.map {
                Finding(
                    label: "kubernetes: \(trial.name)",
                    detail: "fails, so the container will be killed: \($0)")
            }
        }
    }

    private var endingLeases: [Finding] {
        newLeases(readOnce: true).map { workload, secret in
            Finding(
                label: "kubernetes: lease of \(workload)",
                detail:
                    "will end: its pods read the Secret \(secret) only at their start, and no `rolloutRestartTargets` restarts them"
            )
        }
    }

    private func hazards(areRefused: Bool) -> [Finding] {
        (workloads.hazards?.new ?? []).filter { $0.isRefused == areRefused }.map {
            Finding(label: "kubernetes: \($0.label)", detail: $0.detail)
        }
    }

    private var noteOnUntriedProbes: String? {
        let untried = workloads.probesBrokenInBase.filter { !workloads.trials.map(\.name).contains($0) }
        guard !untried.isEmpty else { return nil }
        return "These fail or cannot be sent even without the change, and were not tried: \(untried.inWords)."
    }

    private func newLeases(readOnce: Bool) -> [(workload: String, secret: String)] {
        after.flatMap { workload in
            let known = earlier(workload)?.leasesWithoutRestart ?? []
            return workload.leasesWithoutRestart.filter { $0.isReadOnce == readOnce && !known.contains($0) }
                .map { (workload.name, $0.secret) }
        }
    }

    private var failure: Objection? {
        let certain = (endingLeases + hazards(areRefused: true)).filter { !isDeclared($0) }
        let findings = failedProbes.filter { !isDeclared($0) } + certain
        guard !findings.isEmpty else { return nil }
        let entries = findings.map(\.label).distinct.asMayDifferOptions
        return .failed(
            .answers,
            Explanation(
                findings.map(\.sentence),
                next: "Correct the change. Only if production differs in this, add \(entries)"),
            after: certain.isEmpty ? workloads.wait : nil)
    }

    private var doubt: Objection? {
        let untried = workloads.trials.filter { !$0.wasTried }
        guard !untried.isEmpty else { return nil }
        return .unproven(
            .answers, Explanation(untried.map { "the \($0.name) could not be tried: \($0.error ?? "")" }))
    }

    private var warnings: [String] {
        let ofLeases = newLeases(readOnce: false).map { workload, secret in
            "Nothing restarts \(workload) when the lease of the Secret \(secret) ends, so the app must read that file again by itself."
        }
        let rolled = after.filter { workload in
            let old = earlier(workload)
            let isUntouched =
                old?.template == workload.template && old?.contestedClaims == workload.contestedClaims
            return !workload.contestedClaims.isEmpty && !isUntouched
        }
        return ofLeases + hazards(areRefused: false).map { "\($0.sentence)." }
            + rolled.map {
                "\($0.name) has a rolling update, but only one node can have the claim \($0.contestedClaims.inWords). A new pod on another node would never start. Use the strategy `Recreate`."
            }
    }
}
