import Foundation

/// A network of IPv4 or IPv6.
struct Network: Hashable, CustomStringConvertible {
    /// The length of an address: 32 or 128.
    let width: Int
    private let base: UInt128
    private let prefix: Int

    /// Reads an address, with or without the length of a prefix.
    init?(_ text: String) {
        let parts = text.trimmingCharacters(in: .whitespaces).split(separator: "/", maxSplits: 1)
        let width = text.contains(":") ? 128 : 32
        var bytes = [UInt8](repeating: 0, count: width / 8)
        guard let address = parts.first,
            inet_pton(width == 32 ? AF_INET : AF_INET6, String(address), &bytes) == 1,
            let prefix = parts.count == 1 ? width : Int(parts[1]), (0...width).contains(prefix)
        else { return nil }
        self.init(width: width, base: bytes.reduce(0) { $0 << 8 | UInt128($1) }, prefix: prefix)
    }

    private init(width: Int, base: UInt128, prefix: Int) {
        self.width = width
        self.base = (base >> (width - prefix)) << (width - prefix)
        self.prefix = prefix
    }

    var addressCount: Double { pow(2, Double(width - prefix)) }

    var description: String {
        let bytes = stride(from: width - 8, through: 0, by: -8).map { UInt8(truncatingIfNeeded: base >> $0) }
        var text = [CChar](repeating: 0, count: Int(INET6_ADDRSTRLEN))
        inet_ntop(width == 32 ? AF_INET : AF_INET6, bytes, &text, INET6_ADDRSTRLEN.magnitude)
        return "\(String(decoding: text.prefix { $0 != 0 }.map(UInt8.init), as: UTF8.self))/\(prefix)"
    }

    func contains(_ other: Network) -> Bool {
        width == other.width && prefix <= other.prefix
            && Network(width: width, base: other.base, prefix: prefix) == self
    }

    /// The parts that none of some other networks has.
    func subtracting(_ others: [Network]) -> [Network] {
        if others.contains(where: { $0.contains(self) }) { return [] }
        guard others.contains(where: contains) else { return [self] }
        return [base, base | 1 << (width - prefix - 1)].flatMap {
            Network(width: width, base: $0, prefix: prefix + 1).subtracting(others)
        }
    }
}

/// The clients that some lists of allowed addresses let in, however these are spelt.
struct AddressList: Hashable {
    static let everyone = AddressList(["0.0.0.0/0", "::/0"])

    /// No stranger has these.
    ///
    /// Shared addresses, as a VPN has, count too.
    private static let notPublic = AddressList([
        "0.0.0.0/8", "10.0.0.0/8", "100.64.0.0/10", "127.0.0.0/8", "169.254.0.0/16", "172.16.0.0/12",
        "192.0.0.0/24", "192.0.2.0/24", "192.168.0.0/16", "198.18.0.0/15", "198.51.100.0/24",
        "203.0.113.0/24",
        "240.0.0.0/4", "::/127", "64:ff9b:1::/48", "100::/64", "2001::/23", "2001:db8::/32", "2002::/16",
        "3fff::/20", "fc00::/7", "fe80::/10",
    ])
    /// By the length of an address, how many one office gets: a /24 of IPv4, and a /48 of IPv6.
    private static let addressesOfOneOffice = [32: 0x1p8, 128: 0x1p80]

    private var networks: [Network]

    init(_ entries: [String]) { networks = entries.compactMap(Network.init) }

    /// A list that is open to all of IPv4 guards nothing.
    var isSelective: Bool { !Self.everyone.networks[0].subtracting(networks).isEmpty }

    func union(_ other: AddressList) -> AddressList {
        var both = self
        both.networks += other.networks
        return both
    }

    func intersection(_ other: AddressList) -> AddressList {
        var both = self
        both.networks = networks.flatMap { one in
            other.networks.compactMap { one.contains($0) ? $0 : $0.contains(one) ? one : nil }
        }
        return both
    }

    /// The entries that let in somebody whom an earlier list has refused.
    func entries(beyond earlier: AddressList) -> [Network] {
        earlier.isSelective ? networks.filter { !$0.subtracting(earlier.networks).isEmpty } : []
    }

    /// Whether more public addresses are newly let in than one office has.
    func admitsStrangers(beyond earlier: AddressList) -> Bool {
        let new = entries(beyond: earlier).flatMap { $0.subtracting(earlier.networks) }
            .filter { one in !Self.notPublic.networks.contains { $0.contains(one) } }
        return Self.addressesOfOneOffice.contains { width, most in
            new.filter { $0.width == width }.map(\.addressCount).reduce(0, +) > most
        }
    }
}
