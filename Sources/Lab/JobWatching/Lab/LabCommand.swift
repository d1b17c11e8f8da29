import StrictYAML

/// A `run:` line of a manifest.
package struct LabCommand: Sendable {
    package let script: String
    /// Nil for the operator's side.
    package let machine: String?

    package init(_ script: String, on machine: String? = nil) {
        self.script = script
        self.machine = machine
    }

    package var negated: LabCommand { LabCommand("! \(script)", on: machine) }
    package var yaml: String { "{\(keys)}" }
    package var keys: String { (machine.map { "on: \($0), " } ?? "") + "run: \(YAMLText.quoted(script))" }
}
