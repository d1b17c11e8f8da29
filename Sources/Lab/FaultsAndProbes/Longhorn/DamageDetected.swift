import Foundation
import Provisioning

/// `longhorn.damage-detected`: Longhorn's own check has found the replica that `longhorn.corrupt-replica` damaged.
///
/// The engine stops reading from that replica at once, so this also says for how long reads could be wrong.
struct DamageDetected: ReplicaProbe {
    let api: LonghornAPI
    let volume: String

    var summary: String { "Longhorn's events about \(volume)" }

    func check(in testbed: Testbed) async throws -> String {
        let name = try await api.state(in: testbed).name(of: volume)
        guard let damage = try InjectedDamage.all(in: name, testbed: testbed).last else {
            throw NotYet("`longhorn.corrupt-replica` has damaged no replica of \(volume)")
        }
        return try Self.judge(await api.warnings(in: testbed), of: damage)
    }

    static func judge(_ events: [Longhorn.Event], of damage: InjectedDamage) throws -> String {
        let times = events.filter {
            $0.involvedObject.name?.hasPrefix("\(damage.volume)-e-") == true
                && $0.message == "Detected corrupted replica tcp://\(damage.address ?? "")"
        }.flatMap(\.times)
        guard let detected = times.filter({ $0 >= damage.time }).min() else {
            throw NotYet("Longhorn has not reported the replica on \(damage.node) as corrupted")
        }
        let seconds = Int(detected.timeIntervalSince(damage.time))
        return "reads could be wrong for \(seconds) s, until Longhorn found the damage on \(damage.node)"
    }
}
