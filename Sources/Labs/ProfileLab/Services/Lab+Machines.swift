import Boundary
import Machines

/// Checks of the machines from outside, and of all machines together.
extension Lab {
    /// The systemd units that start at boot on each machine, as `pi1: multi-user.target.wants/openbao.service`.
    ///
    /// They are read from their links, because `systemctl list-unit-files` reads every unit, which takes an emulated
    /// machine more than 20 s.
    func enabledUnits() async throws -> Set<String> {
        try await sandbox.lines(
            of: ["find", "/etc/systemd/system", "-path", "*.wants/*", "-printf", "%P\n"],
            failing: "it does not report which units start at boot")
    }

    /// Confirms from the operator's laptop that none of these machines answers at port 22, not even with a refusal.
    func noMachineAnswers(_ names: [String]) async throws {
        let namespace = sandbox.namespace
        try await eventually("no machine answers", within: .seconds(30)) {
            for name in names {
                let door = try await namespace.run(
                    ["socat", "-u", "OPEN:/dev/null", "TCP:\(name):22,connect-timeout=2"],
                    deadline: .seconds(10))
                guard !door.succeeded, !door.lastWords.contains("refused") else {
                    throw NotYet("\(name) still answers: \(door.lastWords)")
                }
            }
        }
    }

    /// Confirms that a machine cannot be switched on because its disk is lost; returns the error's words.
    func doesNotComeOn(_ name: String) async throws -> String {
        do {
            try await sandbox.machine(name).powerOn(deadline: .seconds(60))
        } catch let refusal as MachineError where refusal.isLostForGood {
            return refusal.what
        }
        throw DrillError("\(name) came on again, so its disk was not lost")
    }

    /// Describes from where ``noPeerReaches(_:)`` confirms a fault.
    static let peersVantage = "ping from each peer"

    /// Confirms that neither peer can ping a machine; returns what they see.
    func noPeerReaches(_ machine: String) async throws -> String {
        let peers = sandbox.machines.values.filter { $0.name != machine }
        let seen = try await eventually("no peer reaches \(machine)", within: .seconds(60), every: .guestPace)
        {
            try await withThrowingTaskGroup(of: String.self) { group in
                for peer in peers {
                    group.addTask {
                        let ping = try await peer.run("ping", "-c", "1", "-W", "2", machine)
                        switch ping.exit {
                        case 0: throw NotYet("\(peer.name) still reaches \(machine)")
                        // Status 1 means no reply. Any other one means that ping itself failed (iputils, ping(8)).
                        case 1: return "\(peer.name) loses every packet to \(machine)"
                        default: throw NotYet("\(peer.name) cannot ask: \(ping.stderr)")
                        }
                    }
                }
                return try await group.reduce(into: []) { $0.append($1) }.sorted()
            }
        }
        return seen.joined(separator: "; ")
    }
}
