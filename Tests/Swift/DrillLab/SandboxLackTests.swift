import Basics
import Testing

@testable import DrillLab
@testable import FaultsAndProbes
@testable import Provisioning

/// A runbook is blamed only for its own faults.
struct SandboxLackTests {
    private func next(after error: String) -> String? {
        SandboxLack(hasSecretVariables: true, programs: ["tar"], refusedNames: ["nas.example.org"])
            .behind(error, output: error)?.next
    }

    @Test(arguments: [
        ("'db_password' is undefined", "`vars`"),
        ("couldn't resolve module/action 'acme.lab.restore'", "`ansible.requirements`"),
        ("E: Unable to locate package restic", "`image.offers`"),
        ("bash: borg: command not found", "`image.packages`"),
        ("ssh: Could not resolve hostname nas.example.org: Name or service not known", "`aliases`"),
    ])
    func `what the sandbox lacks is named with its key`(error: String, key: String) {
        #expect(next(after: error)?.contains(key) == true)
    }

    @Test(arguments: ["bash: tar: command not found", "tar: notes.tar: No such file or directory"])
    func `what the lab has had is for the runbook to bring back`(error: String) {
        #expect(next(after: error) == nil)
    }
}
