import Runbooks

/// What the text of a section says about its purpose.
extension Section {
    var script: String { steps.flatMap(\.blocks).map(\.script).joined(separator: "\n") }

    var runsPlays: Bool { script.contains(/(?m)ansible-playbook|^make\s/) }
    var revertsCommit: Bool { script.contains(/(?m)^[^#\n]*\bgit\b.* revert\b/) }
    var createsDatabase: Bool { script.contains(/(?i)create database|createdb|pg_restore.* --create\b/) }
}
