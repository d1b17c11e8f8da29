import Boundary
import Foundation
import Machines
import Provisioning

/// What `longhorn.corrupt-replica` did to one replica.
struct InjectedDamage: Codable {
    let volume: String
    let node: String
    /// The replica's address, by which the engine knows it.
    let address: String?
    /// The damaged block, as `chain.py` describes it.
    let block: String
    /// When the damage was done, by the machine's clock.
    let time: Date

    /// All that was injected into a volume in a sandbox, the earliest first.
    static func all(in volume: String, testbed: Testbed) throws -> [Self] {
        try all(in: testbed).filter { $0.volume == volume }
    }

    func record(in testbed: Testbed) throws {
        let all = try Self.all(in: testbed) + [self]
        try Self.file(in: testbed).replace(with: Array(JSONEncoder().encode(all)))
    }

    private static func all(in testbed: Testbed) throws -> [Self] {
        let file = file(in: testbed)
        return try file.exists() ? JSONDecoder().decode([Self].self, from: Data(file.text().utf8)) : []
    }

    /// The record is a file in the sandbox's folder, since many sandboxes share one action and other components read it.
    private static func file(in testbed: Testbed) -> SharedPath {
        SharedPath("\(testbed.sandbox.folder)/longhorn-damage.json")
    }
}
