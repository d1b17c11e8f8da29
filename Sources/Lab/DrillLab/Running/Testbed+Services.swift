import EmbeddedPython
import Evidence
import Foundation
import Machines
import Provisioning
import Surveys

extension Testbed {
    /// The units, containers and pods of the lab, with what has happened to them in the last so many seconds.
    func services(since seconds: Double, onlyDeaths: Bool) async throws -> [Service] {
        var names: Set<String> = []
        // Remove duplicates: several machines may report the same pods.
        return try await askEverywhere {
            try await ask($0, for: Service.self, onlyDeaths ? "deaths" : "states", "\(seconds)")
        }
        .filter { names.insert($0.name).inserted }
    }

    /// The services that have broken in the last so many seconds; a place that gives no answer adds none.
    func brokenServices(since seconds: Double) async -> [BrokenService] {
        let found = try? await askEverywhere { place in
            (try? await ask(place, for: BrokenService.self, "errors", "\(seconds)")) ?? []
        }
        var names: Set<String> = []
        return (found ?? []).filter { names.insert($0.name).inserted }
    }

    /// The files of a trial that are back with the same content after a restart of their service, by their ids.
    func remadeFiles(in trial: RemakeTrial) async throws -> Set<String> {
        let program = Python.Components.remake
        let printed = try await output(
            of: ["python3", "-IS", "-c", program, "\(15 * slowdown)"], on: trial.machine,
            input: String(decoding: JSONEncoder().encode(trial), as: UTF8.self), timeout: .seconds(240))
        return try JSONDecoder().decode(Set<String>.self, from: Data(printed.utf8))
    }

    /// The most memory that each container of a pod has needed, in bytes.
    ///
    /// Of replicas, the largest counts.
    func memoryPeaks() async throws -> [String: Double] {
        let peaks: [(key: String, value: Double)] = try await askEverywhere { machine in
            guard machine != nil else { return [] }
            let printed = try await output(
                of: ["python3", "-IS", "-"], on: machine, input: Python.Components.peaks,
                timeout: .seconds(30))
            return try Array(JSONDecoder().decode([String: Double].self, from: Data(printed.utf8)))
        }
        return Dictionary(peaks.map { ($0.key, $0.value) }, uniquingKeysWith: max)
    }

    /// The logs of failed units, of Docker's containers and of pods that are not ready or have died, and warning events.
    ///
    /// It takes half a minute at most.
    func serviceLogs() async -> [JournalEntry.Logged] {
        // Ignore a machine that does not answer; the entry for its own log already says so.
        let logs = try? await askEverywhere {
            (try? await ask($0, for: JournalEntry.Logged.self, "logs")) ?? []
        }
        var seen: Set<[String?]> = []
        return (logs ?? []).filter { seen.insert([$0.of, $0.text]).inserted }
    }

    /// The answers of the operator's side (nil) and of each machine that runs, in that order.
    private func askEverywhere<Item: Sendable>(
        _ ask: @escaping @Sendable (String?) async throws -> [Item]
    ) async throws -> [Item] {
        async let ofOperator = ask(nil)
        let ofMachines = try await sandbox.askEveryMachine { machine in
            guard await machine.isOn, try await !machine.isHanging else { return [Item]() }
            return try await ask(machine.name)
        }
        return try await ofOperator + ofMachines.sorted { $0.key < $1.key }.flatMap(\.value)
    }

    private func ask<Item: Decodable>(_ machine: String?, for type: Item.Type, _ arguments: String...)
        async throws
        -> [Item]
    {
        let printed = try await output(
            of: ["python3", "-IS", "-", machine ?? "the operator's side", "\(25 * slowdown)"] + arguments,
            on: machine,
            input: Python.Components.services, timeout: .seconds(30))
        return try JSONDecoder().decode([Item].self, from: Data(printed.utf8))
    }
}
