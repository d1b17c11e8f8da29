import DrillEngine
import Evidence
import Judges
import Surveys

/// Reads the workloads of a cluster before a change.
struct ReadWorkloads: Phase {
    let cause = Verdict.Cause.start
    let change: ProfileChange

    func run(in lab: CaseContext, _ record: inout CaseRecord) async throws {
        guard record.survey?.before.items(.node).isEmpty == false else { return }
        try await record.doubtOnError(.answers, "the base's workloads could not be read") { record in
            let reading = try await change.workloads(in: lab.system.sandbox)
            record.change?.workloads = WorkloadRecord(
                before: reading.workloads, oldContainers: reading.containers)
        }
    }
}

/// Reads the workloads again, and tries the probes of each new container, whose delay may be longer than the case.
struct TryWorkloads: Phase {
    let cause = Verdict.Cause.answers
    let change: ProfileChange

    func run(in lab: CaseContext, _ record: inout CaseRecord) async throws {
        guard var workloads = record.change?.workloads else { return }
        try await record.doubtOnError(cause, "the changed workloads could not be tried") { record in
            let sandbox = lab.system.sandbox
            let began = lab.now
            let reading = try await change.workloads(in: sandbox)
            workloads.after = reading.workloads
            // One replica stands for the others, and for those that replace it.
            var names = Set(workloads.trials.map(\.name))
            for probe in reading.probes
            where !workloads.oldContainers.contains(probe.container) && names.insert(probe.name).inserted {
                workloads.trials.append(try await change.trial(of: probe, on: reading.place, in: sandbox))
            }
            workloads.hasUntriedProbes = reading.probes.contains { !names.contains($0.name) }
            workloads.wait = lab.wait(since: began)
            record.change?.workloads = workloads
        }
    }
}
