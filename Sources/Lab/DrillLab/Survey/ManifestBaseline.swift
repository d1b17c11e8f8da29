import DrillManifest
import FaultsAndProbes
import Machines
import Provisioning
import StrictYAML
import Surveys

/// A manifest's `baseline`: commands whose output must stay the same, and dumps that the survey compares.
struct ManifestBaseline: Sendable {
    private(set) var commands: [(name: String, command: ShellCommand)] = []
    private var dumps: [(machine: String?, program: SurveyRequest.Program)] = []

    fileprivate init() {}

    init(_ entries: [YAMLMapping.Entry], _ components: Components) throws {
        for entry in entries {
            let keys = try entry.value.mapping(keys: ShellCommand.keys + ["folders", "process", "ignore"])
            let command = try ShellCommand(keys, components)
            guard let folders = keys["folders"] else {
                if let node = keys["process"] ?? keys["ignore"] {
                    throw node.error("add `folders`, with the folders whose data the command prints")
                }
                commands.append((entry.key, command))
                continue
            }
            func texts(_ key: String) throws -> [String] {
                try keys[key]?.oneOrMany().map { try $0.string() } ?? []
            }
            guard try command.machine != nil || !texts("process").isEmpty else {
                throw folders.error(
                    "say where these are: add `on` with a machine, or `process` with a program's name")
            }
            let paths = try folders.oneOrMany().map {
                try $0.string(matching: /\/.+/, "an absolute path, such as /var/lib/diary")
            }
            let program = try SurveyRequest.Program(
                name: entry.key, run: command.script, process: texts("process"), folders: paths,
                ignore: texts("ignore"))
            dumps.append((command.machine, program))
        }
    }

    func programs(on machine: String) -> [SurveyRequest.Program] {
        dumps.filter { $0.machine ?? machine == machine }.map(\.program)
    }

    /// The lines that each command prints.
    ///
    /// An error has only the exit status, since a command's last output may contain data.
    func lines(in testbed: Testbed) async throws -> [[Substring]] {
        var printed: [[Substring]] = []
        for (name, command) in commands {
            let output = try await command.run(in: testbed, timeout: .seconds(20))
            guard output.exit == 0 else {
                throw NotYet(
                    "the baseline command `\(name)` exited with \(output.exit); to see why, run it in `drillctl shell`"
                )
            }
            printed.append(output.stdout.split(separator: "\n"))
        }
        return printed
    }
}

/// What the manifest's `baseline` commands printed before any fault.
///
/// One record serves all cases of a run, because all their sandboxes come from the same checkpoint.
package struct Baseline: Sendable {
    private let source: ManifestBaseline
    private let printed: [[Substring]]

    init(of source: ManifestBaseline, in testbed: Testbed) async throws {
        self.source = source
        printed = try await source.lines(in: testbed)
    }

    /// The baseline of a lab without such commands.
    package init() {
        source = ManifestBaseline()
        printed = []
    }

    func change(in testbed: Testbed) async throws -> String? {
        let now = try await source.lines(in: testbed)
        guard let index = printed.indices.first(where: { printed[$0] != now[$0] }) else { return nil }
        let changes = now[index].difference(from: printed[index])
        return "\(source.commands[index].name) is not as before the fault: "
            + "it has lost \(changes.removals.count) of its \(printed[index].count) lines, and gained \(changes.insertions.count)"
    }
}
