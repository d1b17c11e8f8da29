package import Provisioning

/// The probe with which a component confirms its own fault.
package struct OwnProbe: Probe {
    package let summary: String
    let body: @Sendable (Testbed) async throws -> String

    package func check(in testbed: Testbed) async throws -> String { try await body(testbed) }
    package func sign(in testbed: Testbed) async throws -> String { try await body(testbed) }
}

extension ConfirmProbe {
    /// Makes a component's own probe; the default `within` is short because most faults appear and disappear at once.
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
    /// The error of a probe that got no answer, which must not be mistaken for a fault that is gone.
    init(noAnswer why: String?) {
        self.init(why ?? "no answer")
        isTimeout = true
    }
}

extension Testbed {
    /// The output of a probe's command; if the command fails, this throws a "no answer" error.
    func answer(of command: [String], on machine: String) async throws -> String {
        let output = try await run(command, on: machine, timeout: .seconds(30))
        guard output.exit == 0 else { throw NotYet(noAnswer: output.lastLine) }
        return output.stdout
    }
}
