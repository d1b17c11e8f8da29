import Boundary
import DrillEngine
import DrillManifest
import LabComponents
import LabInfrastructure
import Machines

/// How far the steps of `provision` have got on a sandbox's machines, so that a later attempt can go on from there.
struct ProvisioningRecord: Codable {
    /// The digests of the steps that have succeeded, in their order.
    var done: [String] = []
    /// Once all have: the digest of everything that they could read.
    var inputs: String?

    private static func file(of sandbox: Sandbox) -> String { "\(sandbox.folder)/provisioning.json" }

    /// That of a sandbox; nil if no step has begun in it.
    static func read(in sandbox: Sandbox) -> ProvisioningRecord? { saved(Self.self, at: file(of: sandbox)) }

    func write(in sandbox: Sandbox) throws { try save(self, at: Self.file(of: sandbox)) }

    /// How many of a profile's steps need not run again, given the record that it would leave if all succeeded.
    ///
    /// After a step has failed, these are the steps before it, up to one that was edited itself. After all have
    /// succeeded, nobody knows which of them reads an edited file.
    func stepsToSkip(of complete: ProvisioningRecord) -> Int {
        if let inputs { return inputs == complete.inputs ? complete.done.count : 0 }
        return zip(done, complete.done).prefix { $0 == $1 }.count
    }

    /// The record that a profile, as it is now, leaves if all its steps succeed.
    static func complete(for profile: ManifestProfile) throws -> ProvisioningRecord {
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
