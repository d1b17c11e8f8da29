import Basics
import DrillManifest
import Evidence
import Foundation
package import Machines
package import Provisioning
package import StrictYAML

/// A `run:` line or a `script:` of the profile, on the operator's side or as root on a machine.
package struct ShellCommand: Action, Probe, Provisioner, Component {
    package static let keys = ["run", "script", "on", "name"]

    package let summary: String
    package let script: String
    package let machine: String?
    private let timeout: Duration?

    package var target: String { machine ?? "the lab" }

    package init(_ keys: YAMLMapping, _ components: Components) throws {
        let (key, value) = try keys.exactlyOne(of: ["run", "script"])
        let written = try key == "run" ? value.string() : components.files.path(value)
        if key == "run" {
            script = written
        } else {
            guard
                let text = try? String(
                    contentsOfFile: "\(components.files.folder)/\(written)", encoding: .utf8)
            else { throw value.error("`\(written)` is not a text file") }
            script = text
        }
        machine = try keys["on"].map(components.machine)
        timeout = try keys["timeout"]?.duration()
        summary = try keys["name"]?.string() ?? "`\(written.prefix { !$0.isNewline }.shortened(to: 100))`"
    }

    /// Runs it, and returns its standard output.
    package func output(in testbed: Testbed, timeout usual: Duration = .seconds(20)) async throws -> String {
        let output = try await run(in: testbed, timeout: usual)
        guard output.exit == 0 else { throw NotYet(failure(output)) }
        return output.stdout
    }

    /// Runs the command; a non-zero exit status is returned and not thrown.
    package func run(in testbed: Testbed, timeout usual: Duration) async throws -> Testbed.Output {
        do {
            return try await testbed.run(
                ["bash", "-euo", "pipefail", "-c", script], on: machine, timeout: timeout ?? usual)
        } catch let error as DrillError where error.isTimeout {
            var named = DrillError(error.what.replacing(/^bash\b/, with: summary), lastSeen: error.lastSeen)
            named.isTimeout = true
            throw named
        }
    }

    private func failure(_ output: Testbed.Output) -> String {
        "\(summary) exited with \(output.exit)\(output.lastLine.map { ": \($0)" } ?? "")"
    }

    package func perform(in testbed: Testbed) async throws {
        _ = try await output(in: testbed, timeout: .seconds(120))
    }

    package func provision(_ testbed: Testbed, progress: BringUp) async throws {
        let output = try await run(in: testbed, timeout: .seconds(600))
        guard output.exit != 0 else { return }
        let secrets = (try? Redactor(SecretStore(folder: testbed.sandbox.safe).secrets())) ?? .none
        // Show the last ten lines: programs such as OpenTofu name the file and line some lines before the end.
        let lines = secrets.redact(output.stderr).split(whereSeparator: \.isNewline).suffix(10)
        let details = lines.count > 1 ? lines.map { "\n\($0.shortened(to: 300))" }.joined() : ""
        let units = await secrets.redact(testbed.failedUnits())
        var error = DrillError(secrets.redact(failure(output)) + details + units)
        let ending = "\(summary) exited with \(output.exit)"
        error.withoutOutput = ending
        error.headline = LastError.of(secrets.redact(output.stderr)).map { "\(ending): \($0)" }
        throw error
    }

    package func check(in testbed: Testbed) async throws -> String {
        try await lastLine(in: testbed) ?? "\(summary) holds"
    }

    package func sign(in testbed: Testbed) async throws -> String {
        try await lastLine(in: testbed).map { "\(summary) sees: \($0)" } ?? "\(summary) holds"
    }

    private func lastLine(in testbed: Testbed) async throws -> String? {
        try await output(in: testbed).split(whereSeparator: \.isNewline).last?.shortened(to: 200)
    }
}

extension ShellCommand: MachineProbe {
    package func needs(_ name: String) -> Bool { name == machine }
}
