import Boundary
import DrillComponents
import DrillEngine
import DrillManifest
import Foundation
import Machines
import Runbooks
import Surveys

/// The lab of `drillctl up`, on which `init` tries what it is about to write.
struct RunningLab: Sendable {
    let id: String
    let machines: [String]
    private let way: WayIn

    /// The lab that is up for a profile; nil if there is none.
    init?(of profile: ManifestProfile) throws {
        let labs = SandboxRoll(runs: try RunFolders.open()).labs.filter {
            $0.record?.project == profile.manifest.files.folder
        }
        guard let entry = labs.first(where: { $0.record?.profile == profile.name }), let way = entry.wayIn
        else { return nil }
        (id, machines, self.way) = (entry.id, profile.manifest.machines.map(\.name), way)
    }

    /// What a command prints.
    ///
    /// - Throws: `NotYet` with its last words if it fails.
    @discardableResult
    func output(of command: LabCommand, input: String = "") async throws -> String {
        let bash = ["bash", "-euo", "pipefail", "-c", command.script]
        let words =
            command.machine.map { ["ssh", $0, "sudo", "timeout", "120"] + bash.map(\.asShellWord) } ?? bash
        let result = try await HostCommand.run(
            way.command(words, terminal: nil), input: Array(input.utf8), deadline: .seconds(180),
            outputLimit: 64 << 20)
        guard result.succeeded else {
            throw NotYet(
                result.errorText.split(separator: "\n").last.map(String.init) ?? "exit status \(result.exit)")
        }
        return result.text
    }

    func succeeds(_ command: LabCommand) async throws -> Bool {
        do { try await output(of: command) } catch is NotYet { return false }
        return true
    }

    /// Whether a command succeeds before the time is over.
    func succeeds(_ command: LabCommand, within timeout: Duration) async throws -> Bool {
        let printed = try? await eventually(command.script, within: timeout, every: .seconds(1)) {
            try await output(of: command)
        }
        try Task.checkCancellation()
        return printed != nil
    }

    /// The first of some stores that takes a record and gives it back.
    ///
    /// - Throws: `NotYet` with the first one's error if none does.
    func firstThatWorks(of stores: [MachineStore]) async throws -> MachineStore {
        var failure: NotYet?
        for store in stores {
            func command(_ script: String) -> LabCommand {
                LabCommand("set -- 0; \(store.script(script))", on: store.machine)
            }
            do {
                try await output(of: command(store.prepare))
                try await output(of: command(store.write), input: "it's a trial\n")
                if try await output(of: command(store.readAll)).has("0\tit's a trial") { return store }
            } catch let error as NotYet {
                failure = failure ?? error
            }
        }
        throw failure ?? NotYet("a record was not read back")
    }

    /// Reads all machines once they have booted.
    func survey(
        with readers: [SurveyRequest.Reader] = [
            .units, .ports, .containers, .postgres, .mariadb, .folders, .sqlite, .files,
        ]
    ) async throws -> LabSurvey {
        try await eventually("the machines have booted", within: .seconds(300), every: .seconds(2)) {
            var parts: [LabSurvey] = []
            for machine in machines {
                let request = SurveyRequest(readers, in: machine, seconds: 100)
                let command = LabCommand(
                    SurveyRequest.command.map(\.asShellWord).joined(separator: " "), on: machine)
                let json = try await output(of: command, input: request.input())
                parts.append(try JSONDecoder().decode(LabSurvey.self, from: Data(json.utf8)))
            }
            if let starting = parts.flatMap(\.starting).first { throw NotYet(starting) }
            return LabSurvey(joining: parts)
        }
    }
}

/// A `run:` line of a manifest.
struct LabCommand: Sendable {
    let script: String
    /// Nil for the operator's side.
    let machine: String?

    init(_ script: String, on machine: String? = nil) { (self.script, self.machine) = (script, machine) }

    var negated: LabCommand { LabCommand("! \(script)", on: machine) }
    var yaml: String { "{\(keys)}" }
    var keys: String { (machine.map { "on: \($0), " } ?? "") + "run: \(ProjectDraft.quoted(script))" }
}
