import Ledger
import Machines

/// All machines are lost for good at once, to a fire or a theft.
///
/// There is no disk and no peer left from which that could be confirmed.
struct TotalLoss: Fault {
    let kind = "all machines lost for good"
    let vantage = "the operator's laptop knocks at port 22, and each machine's own switch"
    private let machines = ["pi1", "pi2", "pi3"]

    var target: String { machines.joined(separator: ", ") }

    /// The writes that the newest off-site copies lack, since only those copies are left.
    func concessions(in lab: Lab) -> [StoreKind: Double] { lab.offsite.concessions() }

    /// Ends the machines and removes their disks, all in one moment.
    func inject(into lab: Lab) async throws {
        try await lab.sandbox.everyMachine(machines) { try await $0.wreck() }
    }

    /// Confirms from the laptop that no machine answers, and that none can be switched on.
    func confirm(in lab: Lab) async throws -> String {
        try await lab.noMachineAnswers(machines)
        var seen = ["no machine answers"]
        for name in machines { seen.append(try await lab.doesNotComeOn(name)) }
        return seen.joined(separator: "; ")
    }
}
