import EmbeddedPython
import Provisioning
import StrictYAML

/// `file.damage`: changes the bytes of a file in place, as a failing disk does.
struct FileDamage: Action, Component {
    static let keys = ["on", "path", "how"]

    private enum Damage: String, CaseIterable { case flip, zero, truncate }

    let target: String
    private let pattern: String
    private let damage: Damage

    init(_ keys: YAMLMapping, _ components: Components) throws {
        target = try components.machine(keys.require("on"))
        pattern = try keys.require("path").string()
        damage = try keys.require("how").choice("damage", of: Damage.self)
    }

    var summary: String {
        switch damage {
        case .flip: "bytes flipped in \(pattern)"
        case .zero: "\(pattern) zeroed"
        case .truncate: "\(pattern) emptied"
        }
    }

    /// Bytes are flipped in the middle of the data, since logs end in zeros that nobody reads.
    private static let script = Python.Components.damage

    func perform(in testbed: Testbed) async throws {
        try await testbed.output(
            of: ["python3", "-I", "-c", Self.script, pattern, damage.rawValue], on: target,
            timeout: .seconds(60))
    }
}
