package import Boundary
import Ledger
import Machines
package import Operator

extension Lab: SystemUnderTest {
    /// Vault, the database, the app, the volume and Git.
    package var stores: Stores {
        // On a slow host a push may take 60 s, or 120 s if it clones first. The next push begins 10 s later and may take
        // as long.
        var stores = Stores(clients: [], authority: "/safe/ca.pem", timeout: .seconds(250))
        stores.builtIn = (storePlans, "/safe/ledger.json")
        stores.slow = [StoreKind.git.rawValue]
        return stores
    }

    /// The operator's home, with the operator's part of the lab's secrets.
    package func operatorRoot(isDrilled: Bool) throws -> OperatorRoot {
        try OperatorDesk(in: sandbox, isDrilled: isDrilled).root
    }

    /// Waits until every service is healthy, redundancy included.
    package func becomesHealthy(within timeout: Duration) async throws -> [String: String] {
        try await becomesWhole(within: timeout)
    }

    /// What a person can do at the machines.
    package var manualSteps: ManualSteps { HumanHands(sandbox: sandbox).steps }

    /// The state of Vault's nodes.
    package func status() async -> String { await vault.survey().description }

    /// Records the data and settings that no recovery may change.
    package func baseline() async throws -> any Baseline { try await Standing(of: self) }

    /// Does a manual step at the machines or at the off-site box.
    package func perform(_ step: ManualAction) async throws -> ManualActionReport {
        try await HumanHands(sandbox: sandbox).run(step)
    }

    /// The scenario of the experiment case of that name.
    package func scenario(of one: DrillCase) throws -> Scenario {
        guard let found = try Experiment.named(one.drill).cases.first(where: { $0.name == one.name }) else {
            throw DrillError("\(one.drill) has no case \"\(one.name)\"")
        }
        return scenario(of: found)
    }

    /// In the steady state Vault's active node is the case's leader.
    ///
    /// If the case needs off-site copies, the off-site box takes them from the beginning.
    func scenario(of one: ExperimentCase) -> Scenario {
        var scenario = Scenario(fault: LabFault(fault: one.fault, lab: self)) {
            let volume = try await volume.becomesWhole(within: .seconds(120))
            // Checked last, because the lead may have moved meanwhile, and some cases are about the node that leads.
            let survey = try await vault.becomesWhole(ledBy: one.leader)
            return ["leader": one.leader, "volume": volume, "vault": survey.description]
        }
        scenario.arrange = {
            try await vault.becomesWhole(ledBy: one.leader)
            if one.isKeptOffsite { try await offsite.begin() }
        }
        scenario.history = one.history
        scenario.relapse = one.relapse.map { ($0.after, LabFault(fault: $0.fault, lab: self)) }
        scenario.lossNotice = one.report.map { report in
            var notice = Scenario.LossNotice(words: report.words)
            notice.mayExceedBudget = report.isBeyondTheMap
            notice.lastSurvivor = { LossReport.lastCommit(in: $0) }
            return notice
        }
        scenario.healsItself = one.healsItself != nil
        return scenario
    }
}

extension Standing: Baseline {
    func change(in sandbox: Sandbox) async throws -> String? {
        try await Standing(of: Lab(sandbox), since: self).change(from: self)
    }
}

/// One of the lab's own faults, in one sandbox.
struct LabFault: FaultInjector {
    let fault: any Fault
    let lab: Lab

    var kind: String { fault.kind }
    var target: String { fault.target }
    var vantage: String { fault.vantage }
    var bystanders: Set<String> { Set(fault.bystanders.map(\.rawValue)) }
    var survivors: Set<String> { Set(fault.survivors.map(\.rawValue)) }

    var allowedLoss: [String: Double] {
        Dictionary(uniqueKeysWithValues: fault.concessions(in: lab).map { ($0.rawValue, $1) })
    }

    func prepare() async throws {
        // Check the backups first, because the preparation may break the archive on purpose.
        try await lab.backupsKeepUp(of: Set(fault.concessions(in: lab).keys))
        try await fault.prepare(lab)
    }

    func inject() async throws { try await fault.inject(into: lab) }
    func confirm() async throws -> String { try await fault.confirm(in: lab) }
}
