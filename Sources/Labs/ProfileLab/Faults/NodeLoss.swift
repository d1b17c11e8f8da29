import Ledger
import Machines

/// A machine is lost for good: it loses power, and its disk is gone with everything on it.
struct NodeLoss: Fault {
    let kind = "node lost for good"
    let target: String

    init(_ machine: String) { target = machine }

    var vantage: String { Lab.peersVantage + ", and its own switch" }

    var survivors: Set<StoreKind> { Lab.stores(without: target) }

    /// The writes that the backups may lack, if the machine held the only copy of a store.
    func concessions(in lab: Lab) -> [StoreKind: Double] { lab.concessions(losing: target) }

    /// Ends the machine and removes its disk.
    func inject(into lab: Lab) async throws {
        try await lab.sandbox.machine(target).wreck()
    }

    /// Confirms that neither peer can ping the machine, and that it cannot be switched on.
    func confirm(in lab: Lab) async throws -> String {
        try await lab.noPeerReaches(target) + "; " + lab.doesNotComeOn(target)
    }
}
