import DrillManifest
import Machines
import StrictYAML

/// The sandbox's addresses for production addresses that belong to no machine, such as a virtual IP.
package enum SpareAddresses {
    /// The last octets that are never used by the operator or a gateway.
    private static let usable = 1...239

    /// The replacement for each single IPv4 address in `networks` that is not in `replaced`, and for the `/24` around each.
    ///
    /// An address keeps its last octet if that is free, so that a range stays a range.
    package static func of(
        _ networks: [String], besides replaced: [String], machines: Int
    ) -> [String: String] {
        let singles = networks.compactMap(Single.init)
        var spares: [String: String] = [:]
        for single in singles { spares["\(single.subnet).0/24"] = "\(LabPlan.subnet).0/24" }

        var free = Set(usable.dropFirst(machines))
        func assign(_ part: Int?, to single: Single) {
            guard let part, free.contains(part), spares[single.address] == nil else { return }
            free.remove(part)
            spares[single.address] = "\(LabPlan.subnet).\(part)"
        }
        let wanted = singles.filter { !replaced.contains($0.address) }
        for single in wanted { assign(Int(single.lastPart), to: single) }
        for single in wanted { assign(free.max(), to: single) }
        return spares
    }

    /// A network of one IPv4 address.
    private struct Single {
        let subnet: Substring
        let lastPart: Substring

        var address: String { "\(subnet).\(lastPart)" }

        init?(_ network: String) {
            guard let match = network.wholeMatch(of: /([0-9]+\.[0-9]+\.[0-9]+)\.([0-9]+)(?:\/32)?/) else {
                return nil
            }
            subnet = match.1
            lastPart = match.2
        }
    }
}

extension ProfileManifest {
    /// The spare addresses of a profile whose inventory is a copy of production's.
    package var spareAddresses: [String: String] {
        guard production.inventory != nil else { return [:] }
        return SpareAddresses.of(
            production.networks.compactMap { try? $0.string() }, besides: machines.flatMap(\.replaces),
            machines: machines.count)
    }

    /// All addresses that are replaced in a sandbox's copy of the user's files, with their replacements.
    package var addressesInFiles: [String: String] {
        replacedAddresses.merging(spareAddresses) { own, _ in own }
    }
}
