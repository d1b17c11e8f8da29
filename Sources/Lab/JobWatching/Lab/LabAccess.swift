import Boundary
package import DrillLab
import DrillManifest
package import FaultsAndProbes
import Foundation
import Machines
package import Provisioning
import Runbooks
package import Surveys

/// Runs commands and surveys in a running lab, whether this process or another one owns it.
package struct LabAccess: Sendable {
    package let id: String
    package let machines: [String]
    /// Nil for a lab of another process.
    package private(set) var testbed: Testbed?
    /// False for the machines of a build that has failed and was continued, which have never been rebooted.
    package private(set) var hasBooted = true
    private let execute: Execution

    /// Runs a command on a machine, or on the operator's side, and returns what it prints.
    package typealias Execution =
        @Sendable (_ words: [String], _ machine: String?, _ input: String) async throws -> String

    /// Uses a lab that another process runs.
    package init(id: String, of profile: Profile, hasBooted: Bool, execute: @escaping Execution) {
        self.id = id
        machines = profile.manifest.machines.map(\.name)
        self.hasBooted = hasBooted
        self.execute = execute
    }

    /// Uses a sandbox that this process owns.
    package init(_ testbed: Testbed, of profile: Profile) {
        self.testbed = testbed
        id = "\(testbed.sandbox.id)"
        machines = profile.manifest.machines.map(\.name)
        execute = { words, machine, input in
            let output: Testbed.Output
            do {
                output = try await testbed.run(words, on: machine, input: input, timeout: .seconds(150))
            } catch  where !Task.isCancelled {
                // Treat this like a failed command: a job may never end, and a section may switch a machine off.
                throw NotYet("\(error)")
            }
            guard output.exit != 0 else { return output.stdout }
            var error = NotYet(output.lastLine ?? "exit status \(output.exit)")
            error.exit = output.exit
            throw error
        }
    }

    /// What a command prints.
    ///
    /// - Throws: `NotYet` with the command's last line of output if it fails.
    @discardableResult
    package func output(of command: LabCommand, input: String = "") async throws -> String {
        try await execute(["bash", "-euo", "pipefail", "-c", command.script], command.machine, input)
    }

    package func lines(of command: LabCommand, input: String = "") async throws -> [String] {
        try await output(of: command, input: input).split(separator: "\n").map(String.init)
    }

    /// What a script prints on each of some machines, which run it at the same time.
    package func lines(
        on machines: [String], input: [String: String] = [:], of script: (_ machine: String) -> String
    )
        async throws -> [String: [String]]
    {
        try await withThrowingTaskGroup(of: [String: [String]].self) { group in
            for machine in machines {
                let command = LabCommand(script(machine), on: machine)
                group.addTask { [machine: try await lines(of: command, input: input[machine, default: ""])] }
            }
            var all: [String: [String]] = [:]
            for try await own in group { all.merge(own) { $1 } }
            return all
        }
    }

    package func succeeds(_ command: LabCommand) async throws -> Bool {
        do { try await output(of: command) } catch is NotYet { return false }
        return true
    }

    /// Whether a command succeeds before the time is over.
    package func succeeds(_ command: LabCommand, within timeout: Duration) async throws -> Bool {
        let printed = try? await eventually(command.script, within: timeout, every: .seconds(1)) {
            try await output(of: command)
        }
        try Task.checkCancellation()
        return printed != nil
    }

    private static let record = "it's a trial"

    /// Runs one of a store's scripts.
    @discardableResult
    package func run(_ script: String, of store: MachineStore, record number: Int = 0) async throws -> String
    {
        let command = LabCommand("set -- \(number); \(store.script(script))", on: store.machine)
        return try await output(of: command, input: script == store.write ? "\(Self.record)\n" : "")
    }

    /// Writes a record with a number to some stores, and returns those that have taken it.
    @discardableResult
    package func write(_ number: Int, to stores: [FoundData]) async -> [FoundData] {
        var written: [FoundData] = []
        for one in stores where (try? await run(one.store.write, of: one.store, record: number)) != nil {
            written.append(one)
        }
        return written
    }

    /// The highest number of a store's records; nil if it has none, or does not answer.
    package func lastRecord(of store: MachineStore) async -> Int? {
        try? await run(store.readAll, of: store).split(separator: "\n").compactMap {
            Int($0.prefix(while: \.isNumber))
        }.max()
    }

    /// The first of some stores that takes a record and gives it back.
    ///
    /// - Throws: `NotYet` with the first one's error if none does.
    func firstThatWorks(of stores: [MachineStore]) async throws -> MachineStore {
        var failure: NotYet?
        for store in stores {
            do {
                try await run(store.prepare, of: store)
                try await run(store.write, of: store)
                if try await run(store.readAll, of: store).has("0\t\(Self.record)") { return store }
            } catch let error as NotYet {
                failure = failure ?? error
            }
        }
        throw failure ?? NotYet("a record was not read back")
    }

    /// Reads all machines once they have booted.
    package func survey(
        with readers: [SurveyRequest.Reader] = [
            .units, .ports, .containers, .postgres, .mariadb, .redis, .etcd, .programs, .folders, .sqlite,
            .files,
        ]
    ) async throws -> LabSurvey {
        try await eventually("the machines have booted", within: .seconds(300), every: .seconds(2)) {
            var parts: [LabSurvey] = []
            // Only the Kubernetes API knows which claim a volume belongs to.
            let outside = SurveyRequest([.kubernetes], in: "the operator's side", seconds: 100)
            let cluster = try await readers.contains(.claims) ? answer(to: outside, on: nil) : LabSurvey()
            for machine in machines {
                var request = SurveyRequest(readers, in: machine, seconds: 100)
                for claim in cluster.items(.claim) where !claim.about.isEmpty {
                    request.claims[claim.name] = claim.about
                }
                parts.append(try await answer(to: request, on: machine))
            }
            if let starting = parts.flatMap(\.starting).first { throw NotYet(starting) }
            return LabSurvey(joining: parts)
        }
    }

    private func answer(to request: SurveyRequest, on machine: String?) async throws -> LabSurvey {
        let command = LabCommand(SurveyRequest.command.map(\.asShellWord).joined(separator: " "), on: machine)
        let json = try await output(of: command, input: request.input())
        return try JSONDecoder().decode(LabSurvey.self, from: Data(json.utf8))
    }
}
