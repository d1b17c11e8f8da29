import DrillEngine

/// The probe with which a component confirms its own fault.
package struct OwnProbe: Probe {
    let summary: String
    let body: @Sendable (Testbed) async throws -> String

    func check(in testbed: Testbed) async throws -> String { try await body(testbed) }
}

extension ConfirmProbe {
    /// A component's own probe; most of their faults come and go at once.
    static func own(
        _ summary: String, within: Duration = .seconds(10), readsHistory: Bool = false,
        folder: MachineFolder? = nil,
        _ check: @escaping @Sendable (Testbed) async throws -> String
    ) -> ConfirmProbe {
        ConfirmProbe(
            probe: OwnProbe(summary: summary, body: check), within: within, readsHistory: readsHistory,
            folder: folder)
    }
}

extension NotYet {
    /// The error of a probe that could not ask, which must not be taken for a fault that is gone.
    init(noAnswer why: String?) {
        self.init(why ?? "no answer")
        isTimeout = true
    }
}

extension Testbed {
    /// What a probe's program prints; if that fails, the probe has seen nothing.
    func answer(of command: [String], on machine: String) async throws -> String {
        let output = try await run(command, on: machine, timeout: .seconds(30))
        guard output.exit == 0 else { throw NotYet(noAnswer: output.lastLine) }
        return output.stdout
    }
}
