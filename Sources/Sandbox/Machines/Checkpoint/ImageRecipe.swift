package import Boundary
import Foundation
import Subprocess

/// A script that builds an image on the host, where it can reach Debian's mirror.
///
/// Its lines on standard error that begin with `image:` are shown as progress.
package struct ImageRecipe {
    /// What errors call it.
    let name: String
    let command: [String]

    /// A recipe that runs as root over subordinate ids; its processes and mounts end when this process does.
    package init(name: String, command: [String], over ids: SubordinateIDs) {
        let lifeline = """
            trap 'exit 130' INT TERM HUP
            exec 3<&0
            { cat <&3; kill 1; } >/dev/null 2>&1 &
            "$@" </dev/null 3<&- &
            wait $!
            """
        let contained = ["unshare", "--pid", "--fork", "--kill-child", "--mount-proc", "--"]
        self.name = name
        self.command = ids.asRoot + contained + ["bash", "-c", lifeline, "recipe"] + command
    }

    /// The environment of every command, with this host's proxies, if any, so that the script reaches Debian's mirror.
    private static var environment: Environment {
        let proxies = ["http_proxy", "https_proxy", "no_proxy"].flatMap { [$0, $0.uppercased()] }
        let made = ProcessInfo.processInfo.environment.filter { proxies.contains($0.key) }
            .merging(["HOME": NSHomeDirectory(), "LIFELINE": "1"]) { $1 }
        return CleanEnvironment.exactly(CleanEnvironment.values(made), .whole)
    }

    package func run(progress: BringUp) async throws {
        // On SIGTERM the script removes its files and ends its child processes. SIGKILL alone would leave both behind.
        var options = PlatformOptions()
        options.processGroupID = 0
        options.teardownSequence = [
            .send(signal: .terminate, toProcessGroup: true, allowedDurationToNextStep: .seconds(30))
        ]
        // The script ends when its standard input closes, which happens when this process ends, however it ends.
        let built = try await Subprocess.run(
            .name("env"), arguments: Arguments(command),
            environment: Self.environment, platformOptions: options, input: .inputWriter,
            output: .discarded, error: .sequence
        ) { execution in
            var last: [String] = []
            for try await line in execution.standardError.strings() {
                let line = line.trimmingCharacters(in: .newlines)
                last = (last + [line]).suffix(8)
                if line.hasPrefix("image:") { progress.detail("\(line)") }
            }
            return last
        }
        guard built.terminationStatus.isSuccess else {
            throw MachineError(
                "the image recipe \(name) failed", lastSeen: built.closureResult.joined(separator: " | "),
                next: "run `drillctl doctor`, then try again")
        }
    }
}
