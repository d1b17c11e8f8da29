import Provisioning
import StrictYAML

/// `disk.read-only`: no file in a folder can be made, or opened for writing, until it is remounted or the machine boots.
struct DiskReadOnly: Action, Component {
    static let keys = MachineFolder.keys

    private let folder: MachineFolder

    init(_ keys: YAMLMapping, _ components: Components) throws {
        folder = try MachineFolder(keys, components)
        guard !folder.isRoot else {
            throw try keys.require("path").error(
                "running programs would not notice this for /; name another folder")
        }
    }

    var summary: String { "\(folder.path) read-only" }
    var target: String { folder.machine }

    var confirmations: [ConfirmProbe] {
        [
            .own("a new file in \(folder)", folder: folder) { testbed in
                let error = try await testbed.answer(of: folder.script("try"), on: target)
                guard error.hasPrefix("Read-only") else { throw NotYet("\(folder) is not read-only") }
                return "no file can be created in \(folder): it is read-only"
            }
        ]
    }

    func perform(in testbed: Testbed) async throws {
        try await testbed.output(of: folder.script("read-only"), on: target, timeout: .seconds(60))
    }
}
