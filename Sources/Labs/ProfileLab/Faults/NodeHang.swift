import Ledger
import Machines

/// A machine hangs, as when it is too hot or gets too little power: nothing in it runs, but its light stays on.
struct NodeHang: Fault {
    let kind = "node hung"
    let target: String

    init(_ machine: String) { target = machine }

    var vantage: String { Lab.peersVantage + ", and its light" }

    var survivors: Set<StoreKind> { Lab.stores(without: target) }

    /// Freezes its processors; only cutting its power helps.
    func inject(into lab: Lab) async throws {
        try await lab.sandbox.machine(target).hang()
    }

    /// Confirms that neither peer can ping the machine, although it is on.
    func confirm(in lab: Lab) async throws -> String {
        let silent = try await lab.noPeerReaches(target)
        guard try await lab.sandbox.machine(target).isOn else {
            throw DrillError("\(target) does not hang", lastSeen: "its light is off")
        }
        return "\(silent); \(target)'s light is on"
    }
}
