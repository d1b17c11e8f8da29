package import DrillEngine
import DrillLab
import DrillManifest
package import Evidence
import FaultsAndProbes
import Foundation
import JobWatching
import Ledger
import Machines
import Runbooks
import Surveys

extension DataTable {
    /// Builds the table by running the lab's backup jobs in a scratch sandbox.
    ///
    /// If no sandbox can be read, the table says so, and is unproven.
    ///
    /// - Parameter databases: Those that production's PostgreSQL has according to other labs.
    package static func seen(
        in environment: DrillEnvironment, verdicts: [Verdict], adding databases: [String] = []
    ) async throws -> DataTable {
        let profile = environment.profile
        do {
            return try await ScratchSandbox.with(environment.prepare()) { scratch in
                // Write some records first: if a store is empty, nothing shows that a job backs it up.
                let clients = try LedgerClients(
                    in: scratch.system.sandbox,
                    journal: URL(filePath: scratch.system.sandbox.log("first-writes")),
                    epoch: Monotonic.nanoseconds, stores: scratch.system.stores)
                try? await clients.begin()
                try? await clients.end()
                let lab = LabAccess(try profile.testbed(in: scratch.system.sandbox), of: profile)
                var stores =
                    try await profile.manifest.base == nil
                    ? StoreSearch(survey: scratch.survey(), machines: lab.machines).candidates
                    : TriedCluster(lab).contents.data
                stores += await lab.add(databases, beside: stores)
                // A database gets its row only if the next survey finds a table in it.
                for one in stores where one.isInServer {
                    _ = try? await lab.run(one.store.prepare, of: one.store)
                }
                return try await BackupJobs(in: scratch, of: profile, stores: stores.filter(\.isInServer))
                    .coverage.table(in: environment, verdicts: verdicts)
            }
        } catch  where !Task.isCancelled {
            return DataTable(
                profile: profile.name, rows: nil,
                remarks: [
                    "The lab's data is not known, since no scratch sandbox could be read. Try `drillctl up`."
                ])
        }
    }
}

extension LabAccess {
    /// Creates the databases that the lab's only PostgreSQL lacks, to see whether its jobs would dump them.
    fileprivate func add(_ databases: [String], beside stores: [FoundData]) async -> [FoundData] {
        let known = stores.map(\.store).filter { $0.kind == .postgres && $0.machine != nil }
        guard let server = known.first,
            known.allSatisfy({
                $0.place == server.place && $0.settings["container"] == server.settings["container"]
                    && $0.settings["port"] == server.settings["port"]
            })
        else { return [] }
        var added: [FoundData] = []
        for name in databases where !known.contains(where: { $0.settings["database"] == name }) {
            guard (try? await run(server.creating(database: name), of: server)) != nil else { continue }
            added.append(
                FoundData(
                    .postgres, name, in: server.place, server.settings.merging(["database": name]) { $1 }))
        }
        return added
    }
}

extension DataCoverage {
    func table(in environment: DrillEnvironment, verdicts: [Verdict]) -> DataTable {
        let profile = environment.profile
        // `init` may not have written the map yet.
        let map = try? RecoveryMap(contentsOf: environment.checkout.recoveryMap)
        return table(of: profile, map: map?.rows(profile: profile.name) ?? [], verdicts: verdicts)
    }
}
