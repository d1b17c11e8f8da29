import DrillEngine
import DrillLab
import Evidence
import Judges
import Surveys

/// Reads the workloads of a cluster before a change, and tries their probes.
struct ReadWorkloads: Phase {
    let cause = Verdict.Cause.start
    let change: ProfileChange

    func run(in lab: CaseContext, _ record: inout CaseRecord) async throws {
        guard record.survey?.before.items(.node).isEmpty == false else { return }
        try await record.doubtOnError(.answers, "the base's workloads could not be read") { record in
            let sandbox = lab.system.sandbox
            let reading = try await change.workloads(in: sandbox)
            async let objects = change.objects(on: reading.place, in: sandbox)
            var workloads = WorkloadRecord(before: reading.workloads, oldContainers: reading.containers)
            workloads.trialsOfBase = try await change.trials(
                of: reading.probes, on: reading.place, in: sandbox, isPatient: false)
            workloads.objectsBefore = try await objects
            record.change?.workloads = workloads
        }
    }
}

/// Reads the workloads again, and tries the probes of each new container, whose delay may be longer than the case.
struct TryWorkloads: Phase {
    let cause = Verdict.Cause.answers
    let change: ProfileChange
    /// A restart also renews containers that the change has not touched.
    var isAfterRestart = false

    func run(in lab: CaseContext, _ record: inout CaseRecord) async throws {
        guard var workloads = record.change?.workloads else { return }
        guard !isAfterRestart || record.hasRestarted && workloads.hasUntriedProbes == true else { return }
        try await record.doubtOnError(cause, "the changed workloads could not be tried") { record in
            let sandbox = lab.system.sandbox
            let began = lab.now
            let reading = try await change.workloads(in: sandbox)
            workloads.after = reading.workloads
            // The variants of a bad night begin with a lab that has the change.
            if !isAfterRestart, record.draft.badNight == nil {
                workloads.objectsAfter = try await change.objects(on: reading.place, in: sandbox)
            }
            let settled = workloads.trials.map(\.name) + (isAfterRestart ? workloads.probesBrokenInBase : [])
            let open = reading.probes.filter { !settled.contains($0.name) }
            let new = open.filter { !workloads.oldContainers.contains($0.container) }
            workloads.trials += try await change.trials(of: new, on: reading.place, in: sandbox)
            workloads.hasUntriedProbes = !Set(open.map(\.name)).isSubset(of: new.map(\.name))
            workloads.wait = lab.wait(since: began)
            record.change?.workloads = workloads
        }
    }
}
