import Boundary
import Machines
import Synchronization

/// Chooses which node leads Vault, because some cases are about the leader.
extension Vault {
    /// Waits until the cluster is whole and led by `leader`, which is made the active node if it is not.
    @discardableResult
    func becomesWhole(ledBy leader: String) async throws -> Survey {
        try await eventually("\(leader) leads a healthy Vault", within: .seconds(240), every: .guestPace) {
            try await makeLeader(leader, within: .seconds(180))
            let survey = try await becomesWhole(within: .seconds(60))
            guard survey.leader == leader else { throw NotYet(survey.description) }
            return survey
        }
    }

    /// Makes `leader` the active node, by asking the present one to step down.
    ///
    /// Raft hands the lead to the voter with the newest log, and among equals to the first in its configuration
    /// (`pickServer` in hashicorp/raft 1.7). Left alone, the third of three nodes would hardly ever get it. So the
    /// other nodes are frozen until the lead has passed, and lack an entry that is written meanwhile.
    ///
    /// - Returns: How often a node was asked: at most once, unless an election failed.
    @discardableResult
    func makeLeader(_ leader: String, within deadline: Duration) async throws -> Int {
        let asked = Mutex(0)
        return try await eventually("\(leader) leads", within: deadline, every: .guestPace) {
            let survey = await survey()
            guard let present = survey.leader else { throw NotYet(survey.description) }
            if present == leader { return asked.withLock(\.self) }
            asked.withLock { $0 += 1 }
            let old = try node(present)
            let new = try node(leader)
            try await holdingStill(nodes.map(\.name).filter { ![present, leader].contains($0) }) {
                try await old.write(
                    "lab/drill/lead", ["to": leader], token: safe.writerToken, deadline: .seconds(10))
                try await old.stepDown(token: safe.rootToken)
                try await eventually("\(present) hands over", within: .seconds(20), every: .guestPace) {
                    guard try await new.leader().isSelf else { throw NotYet("\(leader) does not lead") }
                }
            }
            throw NotYet("\(present) stepped down, but not all nodes know that yet")
        }
    }

    /// Freezes the servers of some nodes while `body` runs, and resumes them even if it fails.
    private func holdingStill(_ names: [String], _ body: () async throws -> Void) async throws {
        let outcome: Result<Void, any Error>
        do {
            try await signal("STOP", names)
            outcome = .success(try await body())
        } catch {
            outcome = .failure(error)
        }
        // A separate task is not cancelled with this one. Its deadline is long, because nobody would repeat the signal.
        try await Task { try await signal("CONT", names, within: .seconds(120)) }.value
        try outcome.get()
    }

    private func signal(
        _ signal: String, _ names: [String], within deadline: Duration = .seconds(20)
    ) async throws {
        for name in names {
            try await sandbox.machine(name).mustRun(
                ["systemctl", "kill", "--signal=\(signal)", "openbao"], deadline: deadline,
                failing: "its Vault did not accept \(signal)")
        }
    }
}
