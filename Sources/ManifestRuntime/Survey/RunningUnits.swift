import DrillEngine
import Machines

/// The services that ran before a reboot; if systemd has given one of them up, no wait makes the lab healthy.
struct RunningUnits {
    /// Prints each of some units that has failed, with its first error, or else with its last line.
    private static let findFailed = #"""
        for unit in $(systemctl list-units --state=failed --plain --no-legend -- "$@" | cut -d ' ' -f 1); do
            log=$(journalctl --output=cat --lines=40 "_SYSTEMD_INVOCATION_ID=$(systemctl show --value --property=InvocationID "$unit")")
            [ -n "$log" ] || log=$(journalctl --output=cat --lines=10 --unit="$unit")
            echo "$unit $(grep -im 1 -E 'emerg|fatal|error' <<<"$log" || tail -n 1 <<<"$log")"
        done
        """#

    private let testbed: Testbed
    private let units: [String: [String]]

    init(in testbed: Testbed) async throws {
        self.testbed = testbed
        units = try await testbed.sandbox.askEveryMachine { machine in
            let list = [
                "systemctl", "list-units", "--type=service", "--state=running", "--plain", "--no-legend",
            ]
            let printed = (try? await testbed.output(of: list, on: machine.name)) ?? ""
            return printed.split(separator: "\n").map { String($0.prefix { $0 != " " }) }
        }
    }

    /// Waits until the lab is healthy, or one of them has stayed failed for two rounds.
    ///
    /// - Throws: `FailedBoot`.
    func awaitBoot(of system: some SystemUnderTest, within timeout: Duration) async throws {
        let deadline = ContinuousClock.now + timeout
        var earlier: [String: String] = [:]
        while true {
            do {
                _ = try await system.becomesHealthy(within: .seconds(10) * testbed.slowdown)
                return
            } catch let error as Unhealthy {
                let failed = await failed()
                if .now > deadline || failed.keys.contains(where: earlier.keys.contains) {
                    throw FailedBoot(error, units: failed)
                }
                earlier = failed
            }
        }
    }

    private func failed() async -> [String: String] {
        var found: [String: String] = [:]
        for (machine, own) in units where !own.isEmpty {
            let printed = try? await testbed.output(
                of: ["bash", "-c", Self.findFailed, "bash"] + own, on: machine)
            for line in printed?.split(separator: "\n") ?? [] {
                let unit = line.prefix { $0 != " " }
                found["unit \(unit) on \(machine)"] = String(line.dropFirst(unit.count + 1))
            }
        }
        return found
    }
}
