package import Evidence
package import Machines

extension Sandbox {
    /// Runs a script that prints the log of each machine, and returns the logs sorted by machine.
    ///
    /// It takes half a minute at most. If a machine is off or does not answer, the error replaces its log.
    package func lastLogs(by script: String) async -> [JournalEntry.Logged] {
        let texts = try? await askEveryMachine { machine in
            do {
                return try await machine.mustRun(
                    ["sh", "-c", script], deadline: .seconds(30), failing: "it has no log")
            } catch {
                return "its log could not be read: \(error)"
            }
        }
        return (texts ?? [:]).sorted { $0.key < $1.key }.map { .init(machine: $0.key, text: $0.value) }
    }
}
