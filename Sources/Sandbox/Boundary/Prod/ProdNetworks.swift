import Foundation

/// The one place where the operator adds networks to prod's: the file `plays/prod-networks.txt` of a profile.
///
/// One IPv4 or IPv6 network or address a line, such as `203.0.113.0/24`; `#` begins a comment.
extension ProdAddresses {
    /// The file's name in the profile's folder.
    static let fileName = "plays/prod-networks.txt"

    /// The lab's nodes and every network that the file in the profile's folder names; without the file, only the nodes.
    ///
    /// - Throws: `BoundaryError.badNetwork` with file and line, or the error of reading it.
    package init(profile folder: String) throws {
        let path = folder + "/" + Self.fileName
        guard FileManager.default.fileExists(atPath: path) else {
            self = .lab
            return
        }
        // A comment may be in any encoding.
        let text = String(decoding: try Data(contentsOf: URL(filePath: path)), as: UTF8.self)
        self = try Self.lab.adding(text, of: path)
    }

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

    /// These addresses, and the networks that a text in the file's format names.
    ///
    /// - Parameter path: The file that it is from, for the error.
    /// - Throws: `BoundaryError.badNetwork` for the first line that is no network, or one that prod cannot have.
    func adding(_ text: String, of path: String = fileName) throws -> ProdAddresses {
        var networks = networks
        for (index, line) in text.split(omittingEmptySubsequences: false, whereSeparator: \.isNewline)
            .enumerated()
        {
            let entry = line.prefix { $0 != "#" }.trimmingCharacters(in: .whitespaces)
            guard !entry.isEmpty else { continue }
            do throws(NetworkProblem) {
                networks.append(try Self.network(entry))
            } catch {
                throw BoundaryError.badNetwork(
                    path: path, line: index + 1, text: entry, why: error.description)
            }
        }
        return ProdAddresses(networks: networks)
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
