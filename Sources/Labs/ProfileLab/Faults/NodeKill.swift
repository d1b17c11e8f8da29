import Ledger
import Machines

/// A machine loses its power: its processors, its memory and what its disk's cache held are gone at once.
struct NodeKill: Fault {
    let kind: String
    let vantage = Lab.peersVantage
    let target: String
    private let clockLag: Duration?

    /// Cuts the power of a machine.
    ///
    /// With `clockLag`, the machine's clock is that far behind when it comes back, unless systemd sets it forward.
    init(_ machine: String, clockLag: Duration? = nil) {
        target = machine
        kind = clockLag == nil ? "node killed" : "node killed, clock stale"
        self.clockLag = clockLag
    }

    var survivors: Set<StoreKind> { Lab.stores(without: target) }

    /// Kills the machine together with its disk server.
    func inject(into lab: Lab) async throws {
        let machine = try lab.sandbox.machine(target)
        if let clockLag { try await machine.loseTime(clockLag) }
        try await machine.cutPower()
    }

    /// Confirms that neither peer can ping the machine.
    func confirm(in lab: Lab) async throws -> String {
        try await lab.noPeerReaches(target)
    }
}
