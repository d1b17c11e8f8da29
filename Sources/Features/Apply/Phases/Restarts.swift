import Basics
import DrillEngine
import DrillLab
import Evidence
import Judges
import Surveys

/// Replaces the pods that still run with a ConfigMap or a Secret as it was before the change.
///
/// The reboot would restart them too, but it breaks so much at once that its failure hides the cause.
struct RestartReaders: Phase {
    let cause = Verdict.Cause.check
    let change: ProfileChange

    func run(in lab: CaseContext, _ record: inout CaseRecord) async throws {
        let edited = record.survey?.harmlessEffects?.editedSettingsOfPods ?? []
        guard !edited.isEmpty, let old = record.change?.workloads?.oldContainers else { return }
        let readers = try await change.workloads(in: lab.system.sandbox).readers(of: edited, among: old)
        guard !readers.isEmpty else { return }
        let names = readers.map(\.name)
        let settings = edited.filter { setting in readers.contains { $0.reads.contains(setting) } }
        let restart = "a restart of \(names.inWords) with the edited \(settings.inWords)"
        lab.say("trying \(restart)")
        try await lab.check("new settings", of: change, &record) { record in
            try await lab.replacePods(of: names, in: change, &record)
            return "the lab is healthy after \(restart)"
        }
        let failure = record.change?.failure?.led(by: "after \(restart): ")
        record.change?.failure = failure
    }
}

/// Reboots the machines, unless nothing of the change was applied.
///
/// No survey shows all that a program keeps from before the change, such as a connection, a token or a setting. So a
/// change of data alone gets the reboot too.
struct RebootAfterChange: Phase {
    let cause = Verdict.Cause.survey
    let change: ProfileChange

    func run(in lab: CaseContext, _ record: inout CaseRecord) async throws {
        guard record.survey?.readings.isEmpty == false, record.change?.appliesNothing != true else { return }
        try await Reboot(timeout: change.settling).run(in: lab, &record)
        // New SSH settings may take effect only at boot.
        if record.rebooted != nil { try await LogIn(change: change).run(in: lab, &record) }
    }
}

/// Gives the changed apps new pods, and checks the lab again as after a reboot.
struct ReplacePods: Phase {
    let cause = Verdict.Cause.restart
    let change: ProfileChange
    let deployments: [String]

    func run(in lab: CaseContext, _ record: inout CaseRecord) async throws {
        guard !deployments.isEmpty else { return }
        lab.say("replacing the pods of \(deployments.inWords), to check that the change survives a restart")
        // The jobs follow, and ``SurveyAgain`` checks the writes after them.
        try await Reboot(timeout: change.settling).check(lab.system, checksWrites: false, in: lab, &record) {
            record in
            try await lab.replacePods(of: deployments, in: change, &record)
            record.change?.renewed = deployments
        }
    }
}

/// Checks that the pods which one of these phases has restarted keep running for half a minute.
struct WatchRestartedPods: Phase {
    let cause = Verdict.Cause.restart
    let change: ProfileChange

    func run(in lab: CaseContext, _ record: inout CaseRecord) async throws {
        guard record.change?.workloads != nil, let restart = record.change?.lastRestart else { return }
        try await Reboot(timeout: change.settling).watchPods(since: restart.lowerBound, in: lab, &record)
    }
}

extension CaseContext {
    /// Replaces the pods of some workloads, and waits until the lab is healthy again.
    fileprivate func replacePods(of names: [String], in change: ProfileChange, _ record: inout CaseRecord)
        async throws
    {
        let system = system
        let began = now
        try await BrokenServiceWatch(of: system, ignoring: record.crashes.restless).during {
            try await change.replacePods(of: names, in: system.sandbox)
            _ = try await system.becomesHealthy(within: change.settling)
        }
        record.change?.lastRestart = began...now
    }
}
