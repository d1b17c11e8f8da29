import DrillManifest
import Machines
import StrictYAML

/// The sandbox's addresses for those of production that are no machine's, such as a virtual one.
package enum SpareAddresses {
    /// The last parts that are never the operator's or a gateway's.
    private static let usable = 1...239

    /// What stands for each single IPv4 address among `networks` that is not in `replaced`, and for the `/24` around each.
    ///
    /// An address keeps its last part if that is free, so that a range stays a range.
    package static func of(_ networks: [String], besides replaced: [String], machines: Int) -> [String:
        String]
    {
        let singles = networks.compactMap {
            $0.wholeMatch(of: /(([0-9]+\.[0-9]+\.[0-9]+)\.([0-9]+))(?:\/32)?/)
        }
        var (spares, free) = ([String: String](), Set(usable.dropFirst(machines)))
        for single in singles { spares["\(single.2).0/24"] = "\(LabPlan.subnet).0/24" }
        for keepsItsPart in [true, false] {
            for single in singles
            where !replaced.contains(String(single.1)) && spares[String(single.1)] == nil {
                guard let wanted = keepsItsPart ? Int(single.3) : free.max(), let part = free.remove(wanted)
                else { continue }
                spares[String(single.1)] = "\(LabPlan.subnet).\(part)"
            }
        }
        return spares
    }
}

extension ProfileManifest {
    /// The spare addresses of a profile whose inventory is a copy of production's.
    package var spareAddresses: [String: String] {
        guard version.replacesSpareAddresses, production.inventory != nil else { return [:] }
        return SpareAddresses.of(
            production.networks.compactMap { try? $0.string() }, besides: machines.flatMap(\.replaces),
            machines: machines.count)
    }

    /// All that is replaced in a sandbox's copy of a user's files.
    var addressesInFiles: [String: String] { replacedAddresses.merging(spareAddresses) { own, _ in own } }
}
