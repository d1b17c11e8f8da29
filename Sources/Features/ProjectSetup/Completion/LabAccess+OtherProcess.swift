import Boundary
import DrillEngine
import DrillLab
import DrillManifest
import Foundation
import JobWatching
import Machines
import Provisioning

extension LabAccess {
    /// Connects to the profile's lab that another process runs; nil if none is up.
    init?(of profile: Profile) throws {
        let labs = SandboxRoll(runs: try RunFolders.open()).labs.filter {
            $0.record?.project == profile.manifest.files.folder
        }
        guard let entry = labs.first(where: { $0.record?.profile == profile.name }), let way = entry.wayIn
        else { return nil }
        self.init(id: entry.id, of: profile, hasBooted: entry.keptLab == nil) { words, machine, input in
            let command =
                machine.map { ["ssh", $0, "sudo", "timeout", "120"] + words.map(\.asShellWord) } ?? words
            let result = try await HostCommand.run(
                way.command(command, terminal: nil), input: Array(input.utf8), deadline: .seconds(180),
                outputLimit: 64 << 20)
            guard result.succeeded else {
                // The last line of `kubectl exec` only repeats the status, and `redis-cli` prints its errors as output.
                let errors = result.errorText.replacing(/command terminated with exit code \d+/, with: "")
                throw NotYet(
                    LastWords.of(errors) ?? LastWords.of(result.text) ?? "exit status \(result.exit)")
            }
            return result.text
        }
    }
}
