package import DrillEngine
import DrillLab
import DrillManifest
package import Evidence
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
    package static func seen(in environment: DrillEnvironment, verdicts: [Verdict]) async throws -> DataTable
    {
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
                let stores =
                    try await profile.manifest.base == nil
                    ? StoreSearch(survey: scratch.survey(), machines: lab.machines).candidates
                    : TriedCluster(lab).contents.data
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

extension DataCoverage {
    func table(in environment: DrillEnvironment, verdicts: [Verdict]) -> DataTable {
        let profile = environment.profile
        // `init` may not have written the map yet.
        let map = try? RecoveryMap(contentsOf: environment.checkout.recoveryMap)
        return table(of: profile, map: map?.rows(profile: profile.name) ?? [], verdicts: verdicts)
    }
}
