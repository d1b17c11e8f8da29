import Boundary
package import DNSRules
import DrillManifest
import Foundation
import Machines
package import Provisioning
import StrictYAML

/// A root module of OpenTofu, with the state that it is planned against in a sandbox.
package struct TofuRoot: Sendable {
    /// The code has an error, or a provider refuses it.
    package struct NoPlan: Error {
        package let reason: String
    }

    /// Its folder, relative to the profile's files.
    package let path: String
    /// The state file: a path in the sandbox or, if the root is only planned, one of the profile's files.
    package let state: String
    /// Whether the root is never applied, so that its state cannot be refreshed.
    package let isPlannedOnly: Bool
    /// Whether a command gives one of its variables, which may need the lab or its secrets.
    package let runsCommands: Bool
    /// Three words for each variable: its name, `text` or `run`, and the text or the command.
    private let environment: [String]

    init(_ node: YAMLNode, files: ProfileFiles) throws {
        let keys = try node.mapping(keys: ["path", "state", "plannedOnly", "env"])
        let folder = try keys.require("path")
        let file = try keys.require("state")
        let written = try folder.string()
        path = try written == "." || files.clone(having: written) != nil ? written : files.path(folder)
        let names = (try? FileManager.default.contentsOfDirectory(atPath: files.hostPath(of: path))) ?? []
        guard names.contains(where: { $0.contains(/\.(tf|tofu)(\.json)?$/) }) else {
            throw folder.error("`\(path)` is not a folder with .tf files")
        }
        isPlannedOnly = try keys["plannedOnly"]?.bool() ?? false
        state =
            try isPlannedOnly
            ? files.path(file)
            : file.string(
                matching: /\/.+/, "a path in the sandbox such as /safe/state.json, or `plannedOnly: true`")
        let variables = try keys["env"]?.entries() ?? []
        runsCommands = variables.contains(where: \.value.isMapping)
        environment = try variables.flatMap { entry -> [String] in
            let name = try entry.keyNode.string(matching: /[A-Za-z_][A-Za-z0-9_]*/, "the name of a variable")
            guard entry.value.isMapping else { return [name, "text", try entry.value.string()] }
            return [name, "run", try entry.value.mapping(keys: ["run"]).require("run").string()]
        }
    }

    /// Plans the code that the testbed shows, against a copy of the state.
    ///
    /// Edited code is planned against the state file that the sandbox was made with.
    ///
    /// - Throws: ``NoPlan`` if the code is to blame, and `DrillError` if the sandbox lacks something.
    package func plan(in testbed: Testbed) async throws -> TofuPlan {
        let base = Mount(source: testbed.sandbox.plan.folder, target: "/unchanged")
        let testbed = testbed.with { root in if isPlannedOnly { root.mounts.append(base) } }
        let output: Testbed.Output
        do {
            output = try await testbed.run(
                ["bash", "-euo", "pipefail", "-c", Self.script, "tofu", path, state, "\(!isPlannedOnly)"]
                    + environment, timeout: .seconds(300))
        } catch let error as DrillError {
            // Leave out the command's last output, which may be the plan with its secrets.
            throw DrillError("\(path) could not be planned: \(error.what)")
        }
        switch output.exit {
        case 0: return try TofuPlan(json: Data(output.stdout.utf8), name: "the plan of \(path)")
        case Self.tofuFailed: throw NoPlan(reason: Self.errors(in: output.stderr))
        default:
            let last = output.stderr.split(whereSeparator: \.isNewline).last
            throw DrillError("\(path) could not be planned: \(last ?? "exit status \(output.exit)")")
        }
    }

    /// The headline and place of each error that OpenTofu printed, without the details, which quote values.
    static func errors(in text: String) -> String {
        var errors: [String] = []
        for line in text.split(whereSeparator: \.isNewline) {
            if let headline = line.wholeMatch(of: /Error: (.+)/)?.1 {
                errors.append(String(headline.prefix(200)))
            } else if let place = line.prefixMatch(of: /\s{2}on (\S+) line ([0-9]+)/),
                let last = errors.popLast()
            {
                errors.append("\(place.1):\(place.2): \(last)")
            }
        }
        let more = errors.count > 5 ? ["and \(errors.count - 5) more"] : []
        return errors.isEmpty
            ? "tofu failed and printed no error" : (errors.prefix(5) + more).joined(separator: "; ")
    }

    /// The exit status of `plan.sh` when `tofu` itself has failed.
    private static let tofuFailed = 10

    private static let script = String(decoding: PackageResources.plan_sh, as: UTF8.self)
}
