import Foundation
import Ledger
import Machines

/// A machine keeps running, but nobody can reach it: its network cable is unplugged.
///
/// It does not know that the others went on without it, so it still runs the same services when the cable is back.
struct CutOff: Fault {
    let kind = "cut off from the others"
    let target: String

    init(_ machine: String) { target = machine }

    var vantage: String { Lab.peersVantage + ", and its own console" }

    var survivors: Set<StoreKind> { Lab.stores(without: target) }

    /// Pulls the cable.
    func inject(into lab: Lab) async throws {
        try await lab.sandbox.machine(target).unplug()
    }

    /// Confirms that neither peer can ping the machine, and that it still runs, without a link.
    func confirm(in lab: Lab) async throws -> String {
        let silent = try await lab.noPeerReaches(target)
        let machine = try lab.sandbox.machine(target)
        let carrier = try await machine.run("cat", "/sys/class/net/eth0/carrier")
        guard carrier.stdout.trimmingCharacters(in: .whitespacesAndNewlines) == "0" else {
            throw DrillError("\(target) has a link", lastSeen: "carrier \(carrier.stdout)\(carrier.stderr)")
        }
        return "\(silent); \(target) runs, without a carrier"
    }
}
