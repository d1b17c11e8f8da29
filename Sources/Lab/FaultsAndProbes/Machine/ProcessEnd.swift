import Boundary
import Provisioning

extension Testbed {
    /// Waits until these processes of a machine have ended, so that what follows a kill finds them dead.
    func awaitEnd(of processes: [Int], on machine: String) async throws {
        let command = [
            "ps", "-o", "stat=,pid=,comm=", "-p", processes.map(String.init).joined(separator: ","),
        ]
        try await eventually("the killed processes on \(machine) have ended", within: .seconds(30) * slowdown)
        {
            let alive = try await run(command, on: machine).stdout.split(separator: "\n")
                .filter { !$0.hasPrefix("Z") }
            guard alive.isEmpty else { throw NotYet(alive.joined(separator: ", ")) }
        }
    }
}
