package import Evidence
package import Machines
import Provisioning

extension Sandbox {
    /// Runs a script on every machine to print that machine's log, and returns the logs sorted by machine.
    ///
    /// This takes at most half a minute. If a machine is off or does not answer, the error message is returned as its
    /// log.
    package func lastLogs(by script: String) async -> [JournalEntry.Logged] {
        let texts = try? await askEveryMachine { machine in
            do {
                return try await machine.mustRun(
                    ["sh", "-c", script], deadline: .seconds(30), failing: "it has no log")
            } catch {
                return "its log could not be read: \(error)"
            }
        }
        guard let texts else { return [] }
        let sorted = texts.sorted { left, right in left.key < right.key }
        return sorted.map { machine, text in JournalEntry.Logged(machine: machine, text: text) }
    }
}
