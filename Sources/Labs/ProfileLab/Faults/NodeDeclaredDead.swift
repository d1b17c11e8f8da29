import Boundary
import Ledger
import Machines

/// A machine loses its power and is given up: somebody removes it from Vault's cluster.
///
/// Later it comes back after all, and its disk does not say that it was removed.
struct NodeDeclaredDead: Fault {
    let kind = "node declared dead"
    let target: String

    init(_ machine: String) { target = machine }

    var vantage: String { Lab.peersVantage + ", and the raft configuration as the other nodes have it" }

    var survivors: Set<StoreKind> { Lab.stores(without: target) }

    /// Cuts the machine's power, waits until the other nodes have a leader, and has it remove the machine from Vault.
    func inject(into lab: Lab) async throws {
        try await lab.sandbox.machine(target).cutPower()
        let vault = lab.vault
        let target = target
        try await eventually("Vault has removed the peer \(target)", within: .seconds(90), every: .guestPace)
        {
            let survey = await vault.survey()
            guard survey.lacks(target), let leader = survey.leader else {
                throw NotYet(survey.description)
            }
            try await vault.node(leader).removePeer(target, token: vault.safe.rootToken)
        }
    }

    /// Confirms that no peer reaches the machine, and that both other nodes of Vault list two nodes instead of three.
    func confirm(in lab: Lab) async throws -> String {
        let silent = try await lab.noPeerReaches(target)
        let vault = lab.vault
        let target = target
        let left = try await eventually(
            "both other nodes list two peers", within: .seconds(90), every: .guestPace
        ) {
            var lists: [String] = []
            for node in vault.nodes where node.name != target {
                let peers = try await node.peers(token: vault.safe.operatorToken).map(\.node).sorted()
                guard peers.count == 2, !peers.contains(target) else {
                    throw NotYet("\(node.name) counts \(peers)")
                }
                lists.append("\(node.name) counts \(peers.joined(separator: " and "))")
            }
            return lists.joined(separator: "; ")
        }
        return "\(silent); \(left)"
    }
}
