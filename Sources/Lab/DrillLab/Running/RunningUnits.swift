import Basics
import Judges
import Machines
import Provisioning

/// The units that ran before a reboot; if systemd gives up on one of them afterwards, waiting for health is useless.
struct RunningUnits {
    private let testbed: Testbed
    private let names: Set<String>
    private let began = ContinuousClock.now

    init(in testbed: Testbed) async throws {
        self.testbed = testbed
        let services = (try? await testbed.services(since: 0, onlyDeaths: false)) ?? []
        try Task.checkCancellation()
        names = Set(
            services.filter { $0.status?.state == .runs && $0.status?.isContainer == false }.map(\.name))
    }

    /// Waits until the lab is healthy; gives up early if one of the units is failed in two checks in a row.
    ///
    /// - Throws: `FailedBoot`.
    func awaitBoot(of system: some RunningLab, within timeout: Duration) async throws {
        let deadline = ContinuousClock.now + timeout
        var earlier: [String: String] = [:]
        while true {
            do {
                _ = try await system.becomesHealthy(within: .seconds(10) * testbed.slowdown)
                return
            } catch let error as Unhealthy {
                let failed = await failed(in: system)
                if .now > deadline || failed.keys.contains(where: earlier.keys.contains) {
                    throw FailedBoot(error, units: failed)
                }
                earlier = failed
            }
        }
    }

    /// The last error of each of them that has died, by its name.
    private func failed(in system: some RunningLab) async -> [String: String] {
        let seconds = began.duration(to: .now).seconds
        let services = (try? await testbed.services(since: seconds, onlyDeaths: false)) ?? []
        let dead = names.intersection(services.filter { $0.status?.state == .died }.map(\.name))
        let broken = dead.isEmpty ? [] : await system.brokenServices(since: seconds)
        return dead.reduce(into: [:]) { errors, name in
            let output = broken.first { $0.name == name }?.output ?? ""
            errors[name] = LastError.of(output) ?? "it has logged nothing"
        }
    }
}
