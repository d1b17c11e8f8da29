/// The addresses of one network, as numbers; IPv4 addresses are kept as the IPv6 addresses that map them.
struct IPNetwork: Sendable, Hashable {
    let addresses: ClosedRange<UInt128>

    init(_ addresses: ClosedRange<UInt128>) { self.addresses = addresses }

    /// The IPv4 addresses from one to another.
    init(_ first: UInt32, _ last: UInt32) { self.init(IPv6.mapped(first)...IPv6.mapped(last)) }

    /// The network that an address is in, where the last `hostBits` bits number the hosts: 8 for 203.0.113.0/24.
    init(around base: UInt128, hostBits: Int) {
        let host: UInt128 = hostBits == 128 ? .max : 1 << hostBits - 1
        self.init((base & ~host)...(base | host))
    }

    func overlaps(_ other: IPNetwork) -> Bool { addresses.overlaps(other.addresses) }

    func holds(_ address: UInt128) -> Bool { addresses.contains(address) }

    /// The plain form of an address: dotted if it maps an IPv4 address.
    static func plain(_ address: UInt128) -> String {
        address >> 32 == 0xFFFF
            ? IPv4.dotted(UInt32(truncatingIfNeeded: address)) : IPv6.text(address)
    }

    /// The addresses that the isolation proof tries, as text: all if there are at most four, else the first and the last.
    var samples: [String] {
        let first = addresses.lowerBound
        let last = addresses.upperBound
        return (last - first < 4 ? Array(first...last) : [first, last]).map(Self.plain)
    }
}
