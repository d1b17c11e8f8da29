import Evidence
import Foundation
package import Ledger
package import Machines

/// What a trial measured: how fast the ledger's clients can write to a healthy lab, and how much they slow its app
/// down.
package struct LoadTrial: Sendable {
    /// How fast each store took its writes, by its name.
    package let paces: [String: LedgerPace]
    /// How many seconds each health check of the app took, database and volume included, without the ledger's clients.
    package let idle: [Double]
    /// The same with the clients writing.
    package let loaded: [Double]

    /// Runs the trial: as many health checks without clients as with them, while the clients write for `duration`.
    package static func run(on sandbox: Sandbox, for duration: Duration) async throws -> LoadTrial {
        let lab = try Lab(sandbox)
        let journal = URL(filePath: "\(sandbox.folder)/trial.jsonl")
        let clients = try LedgerClients(
            in: sandbox, journal: journal, epoch: Monotonic.nanoseconds, stores: lab.stores)
        let idle = try await ask(lab.app)
        try await clients.begin()
        let began = ContinuousClock.now
        let loaded = try await ask(lab.app)
        try await Task.sleep(for: max(.zero, duration - began.duration(to: .now)))
        try await clients.end()
        let histories = try LedgerJournal(contentsOf: journal.path).stores
        return LoadTrial(
            paces: histories.compactMapValues { LedgerPace($0.history) }, idle: idle, loaded: loaded)
    }

    private static func ask(_ app: CanaryApp) async throws -> [Double] {
        var waits: [Double] = []
        for _ in 0..<20 {
            let asked = ContinuousClock.now
            _ = try await app.health()
            waits.append(asked.duration(to: .now).seconds)
        }
        return waits
    }
}
