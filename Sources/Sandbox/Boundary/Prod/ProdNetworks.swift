extension ProdAddresses {
    /// The lab's nodes and these networks or addresses, such as `203.0.113.0/24`.
    ///
    /// - Throws: ``InvalidNetwork`` for the first one that is no network, or one that prod cannot have.
    package init(networks entries: [String]) throws {
        var networks = Self.lab.networks
        for entry in entries {
            do throws(NetworkProblem) {
                let network = try Self.network(entry)
                if !networks.contains(where: { $0.addresses == network.addresses }) {
                    networks.append(network)
                }
            } catch {
                throw InvalidNetwork(text: entry, reason: error.description)
            }
        }
        self.init(networks: networks)
    }

    private static func network(_ entry: String) throws(NetworkProblem) -> IPNetwork {
        let parts = entry.split(separator: "/", omittingEmptySubsequences: false)
        let four = IPv4.strict(parts[0]).map(IPv6.mapped)
        guard parts.count <= 2, let base = four ?? IPv6.value(parts[0]) else { throw .notANetwork }
        let width = four == nil ? 128 : 32
        guard let length = parts.count == 1 ? width : Int(parts[1]), (0...width).contains(length) else {
            throw .badLength(width)
        }
        let network = IPNetwork(around: base, hostBits: width - length)
        guard network.addresses.lowerBound == base else {
            throw .notItsFirst("\(IPNetwork.plain(network.addresses.lowerBound))/\(length)")
        }
        if let own = sandboxes.first(where: { network.overlaps($0.network) }) { throw .sandboxes(own.name) }
        return network
    }

    /// The sandbox's own networks, which prod's may not overlap, because the two could not be told apart.
    private static let sandboxes = [
        (name: "the sandbox's own network 10.77.0.0/24", network: IPNetwork(0x0A4D_0000, 0x0A4D_00FF)),
        (name: "loopback 127.0.0.0/8", network: IPNetwork(0x7F00_0000, 0x7FFF_FFFF)),
        (name: "loopback ::1", network: IPNetwork(1...1)),
    ]
}

/// A text that names no network that could be prod's.
package struct InvalidNetwork: Error, CustomStringConvertible {
    /// The text as it was given.
    package let text: String
    /// What is wrong with it, as the rest of a sentence.
    package let reason: String

    /// The text and what is wrong with it.
    package var description: String { "`\(text)` \(reason)" }
}

/// Why a line names no network of prod.
private enum NetworkProblem: Error, CustomStringConvertible {
    case notANetwork
    case badLength(Int)
    case notItsFirst(String)
    case sandboxes(String)

    var description: String {
        switch self {
        case .notANetwork:
            "is not an IPv4 or IPv6 network in plain form; write it like 203.0.113.0/24 or 2001:db8::/48"
        case .badLength(let width): "has no prefix length of 0 to \(width) after the slash"
        case .notItsFirst(let network): "is not the first address of its network; did you mean \(network)?"
        case .sandboxes(let name): "contains \(name), which must stay reachable; list only prod's networks"
        }
    }
}
