import DrillManifest
import EmbeddedPython
import StrictYAML

/// The folder of a machine that a `disk.` component breaks.
package struct MachineFolder: Sendable, CustomStringConvertible {
    static let keys = ["on", "path"]

    package let machine: String
    package let path: String

    init(_ keys: YAMLMapping, _ components: Components) throws {
        machine = try components.machine(keys.require("on"))
        path = try keys.require("path").string(
            matching: /\/[A-Za-z0-9_.@+\/-]*/, "the absolute path of a folder, such as /srv")
    }

    package var description: String { "\(path) of \(machine)" }
    var isRoot: Bool { path.allSatisfy { $0 == "/" || $0 == "." } }

    /// The command that runs `disk.py` with a verb, such as `fill`, on this folder.
    func script(_ verb: String, _ arguments: String...) -> [String] {
        ["python3", "-IS", "-c", Python.Components.disk, verb, path]
            + arguments
    }
}
