/// All of a sandbox's machines at once.
extension Sandbox {
    /// Calls `act` for the named machines, or for all, side by side; if one call fails, the others still finish.
    package func everyMachine(
        _ names: [String]? = nil, _ act: @escaping @Sendable (any Machine) async throws -> Void
    ) async throws {
        let chosen = try names.map { try $0.map(machine) } ?? Array(machines.values)
        try await withThrowingTaskGroup { group in
            for machine in chosen { group.addTask { try await act(machine) } }
            try await group.waitForAll()
        }
    }

    /// Asks every machine, side by side, and returns the answers by the machines' names.
    package func askEveryMachine<Answer: Sendable>(
        _ ask: @escaping @Sendable (any Machine) async throws -> Answer
    ) async throws -> [String: Answer] {
        try await withThrowingTaskGroup(of: (String, Answer).self) { group in
            for machine in machines.values { group.addTask { (machine.name, try await ask(machine)) } }
            return try await group.reduce(into: [:]) { $0[$1.0] = $1.1 }
        }
    }
}
