import Boundary
import DrillManifest
import FaultsAndProbes
import Machines
import Provisioning

/// How far the steps of `provision` have got on a sandbox's machines, so that a later attempt can go on from there.
struct ProvisioningRecord: Codable {
    /// The digests of the steps that have succeeded, in their order.
    var done: [String] = []
    /// The digest of everything that the steps could read; nil until all of them have succeeded.
    var inputs: String?

    private static func file(of sandbox: Sandbox) -> String { "\(sandbox.folder)/provisioning.json" }

    /// The record of a sandbox; nil if no step has begun in it.
    static func read(in sandbox: Sandbox) -> ProvisioningRecord? { saved(Self.self, at: file(of: sandbox)) }

    func write(in sandbox: Sandbox) throws { try save(self, at: Self.file(of: sandbox)) }

    /// How many of a profile's steps need not run again, given the record that it would leave if all succeeded.
    ///
    /// After a failure, the steps before the failed one are skipped, up to the first that was edited. If all had succeeded
    /// and any input has changed, none is skipped, because it is not known which step reads the edited file.
    func stepsToSkip(of complete: ProvisioningRecord) -> Int {
        if let inputs { return inputs == complete.inputs ? complete.done.count : 0 }
        return zip(done, complete.done).prefix { $0 == $1 }.count
    }

    /// The record that a profile, as it is now, leaves if all its steps succeed.
    static func complete(for profile: Profile) throws -> ProvisioningRecord {
        let inputs = ProvisioningInputs(of: profile)
        var all = CacheKey()
        all.add("/settings", string: inputs.settings)
        for (name, path) in inputs.paths { try all.add(name, fileOrFolder: path) }
        let steps = try profile.provisioners.map { step in
            var key = CacheKey()
            key.add("summary", string: step.summary)
            if let command = step as? ShellCommand {
                key.add("command", string: "\(command.machine ?? "") \(command.script)")
            } else if let play = step as? AnsiblePlaybook {
                key.add("arguments", string: "\(play.arguments)")
                try key.add("playbook", file: "\(profile.manifest.files.folder)/\(play.playbook)")
            }
            return key.digest
        }
        return ProvisioningRecord(done: steps, inputs: all.digest)
    }
}
