package import DrillEngine
import DrillLab
import DrillManifest
package import Evidence
import Foundation
import JobWatching
import Ledger
import Machines
import Surveys

extension DataTable {
    /// Builds the table by running the lab's backup jobs in a scratch sandbox.
    ///
    /// Nothing depends on the table, so a failure gives an empty table with a remark instead of an error.
    package static func seen(in environment: DrillEnvironment, verdicts: [Verdict]) async throws -> DataTable?
    {
        try await seen(in: environment, verdicts: verdicts) { _ in }
    }

    /// Does the same, and gives `found` what the jobs were seen to save.
    static func seen(in environment: DrillEnvironment, verdicts: [Verdict], found: (DataCoverage) -> Void)
        async throws -> DataTable?
    {
        let profile = environment.profile
        var coverage: DataCoverage?
        do {
            try await ScratchSandbox.with(environment.prepare()) { scratch in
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
                coverage = try await BackupJobs(in: scratch, of: profile, stores: stores.filter(\.isInServer))
                    .coverage
            }
        } catch  where !Task.isCancelled {
            return DataTable(
                profile: profile.name, rows: [],
                remarks: [
                    "The lab's data is not known, since no scratch sandbox could be read. Try `drillctl up`."
                ])
        }
        coverage.map(found)
        return coverage?.table(of: profile, verdicts: verdicts)
    }
}
