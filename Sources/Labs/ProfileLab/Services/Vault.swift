import Boundary
import Machines

/// The lab's Vault: a server on each machine, raft between them, sealed after every start.
package struct Vault: Sendable {
    /// The nodes by machine, in the plan's order.
    let nodes: [VaultNode]
    /// The sandbox's secrets.
    let safe: Safe
    let sandbox: Sandbox

    /// The Vault of a sandbox.
    ///
    /// - Throws: ``DrillError`` or `BoundaryError` when the safe is incomplete.
    init(in sandbox: Sandbox) throws {
        self.sandbox = sandbox
        safe = try Safe(folder: sandbox.safe)
        nodes = try sandbox.plan.machines.map { machine in
            try VaultNode(
                name: machine.name, socket: sandbox.socket(of: machine.name, port: 8200),
                authority: "\(sandbox.safe)/ca.pem", prod: sandbox.namespace.layout.prod)
        }
    }

    /// A node by its machine's name.
    ///
    /// - Throws: ``DrillError`` when there is none.
    func node(_ name: String) throws -> VaultNode {
        guard let node = nodes.first(where: { $0.name == name }) else {
            throw DrillError("no Vault node is called \(name)", lastSeen: "\(nodes.map(\.name))")
        }
        return node
    }

    /// Asks all nodes at the same time.
    package func survey() async -> Survey {
        await withTaskGroup(of: (String, Survey.Node).self) { group in
            for node in nodes {
                group.addTask { (node.name, await Survey.Node(asking: node)) }
            }
            return Survey(nodes: await group.reduce(into: [:]) { $0[$1.0] = $1.1 })
        }
    }

    /// From where Vault is checked: the harness asks the nodes directly, not through a machine's agent.
    static let vantage = "each node's own API, /v1/sys/seal-status, asked from outside the machines"

    /// Waits until these nodes answer sealed; returns the survey in a line.
    func becomesSealed(on machines: [String]) async throws -> String {
        try await shows("\(machines.joined(separator: ", ")) answer sealed") { survey in
            machines.allSatisfy { survey.sealed.contains($0) }
        }
    }

    /// Repeats the survey until `seen` accepts it; returns it in a line.
    func shows(
        _ what: String, within deadline: Duration = .seconds(90),
        seen: @escaping @Sendable (Survey) -> Bool
    ) async throws -> String {
        try await eventually(what, within: deadline, every: .guestPace) {
            let survey = await survey()
            guard seen(survey) else { throw NotYet(survey.description) }
            return survey.description
        }
    }

    /// Waits until the cluster is whole.
    ///
    /// Every node is then unsealed, all know the same leader, and every node is a voter that keeps up with it. The leader
    /// writes its audit log where people look for it.
    @discardableResult
    func becomesWhole(within deadline: Duration) async throws -> Survey {
        try await eventually("Vault is healthy on \(nodes.map(\.name))", within: deadline, every: .guestPace)
        {
            let survey = await survey()
            guard let leader = survey.leader, survey.sealed.isEmpty, survey.silent.isEmpty else {
                throw NotYet(survey.description)
            }
            let peers = try await node(leader).peers(token: safe.operatorToken)
            guard peers.count(where: \.voter) == nodes.count else {
                throw NotYet("voters: \(peers.filter(\.voter).map(\.node)) of \(nodes.map(\.name))")
            }
            guard try await node(leader).isHealthy(token: safe.operatorToken) else {
                throw NotYet("not every voter keeps up with \(leader)")
            }
            try await requireAuditLog(on: leader)
            return survey
        }
    }

    /// Checks that the questions just asked are in a node's audit log.
    ///
    /// A server whose log was deleted goes on writing into the deleted file, and works.
    private func requireAuditLog(on leader: String) async throws {
        let log = "/var/log/openbao/audit.log"
        let fresh = try await sandbox.machine(leader).mustRun(
            ["find", log, "-newermt", "-60 seconds"], failing: "Vault has no audit log")
        guard !fresh.isEmpty else { throw NotYet("\(leader) writes nothing into \(log)") }
    }

    /// Unseals every sealed node with three shares, all nodes at the same time, as a profile does after a boot.
    ///
    /// A drill never calls this: there the runbook unseals.
    func unsealAll(within deadline: Duration) async throws {
        try await withThrowingTaskGroup { group in
            for node in nodes {
                group.addTask {
                    try await eventually("Vault on \(node.name) answers", within: deadline, every: .guestPace)
                    {
                        try await node.sealStatus()
                    }
                    for share in safe.shares.prefix(3) {
                        guard try await node.unseal(share: share).sealed else { return }
                    }
                }
            }
            try await group.waitForAll()
        }
    }
}
