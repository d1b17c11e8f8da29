import Foundation

/// An IPv4 or IPv6 network, as SPF writes it.
struct AddressBlock: Hashable {
    let isIPv6: Bool
    /// The leading bits that all addresses of the network share.
    private let prefix: [Bool]

    /// Nil if the address is not of that family, or the length does not fit it.
    init?(_ address: String, length: Int? = nil, isIPv6: Bool) {
        var bytes = [UInt8](repeating: 0, count: isIPv6 ? 16 : 4)
        guard inet_pton(isIPv6 ? AF_INET6 : AF_INET, address, &bytes) == 1, length ?? 0 <= bytes.count * 8
        else { return nil }
        self.isIPv6 = isIPv6
        prefix = (0..<(length ?? bytes.count * 8)).map { bit in bytes[bit / 8] & (0x80 >> (bit % 8)) != 0 }
    }

    /// Whether the network covers at least half of all addresses.
    var isEveryone: Bool { prefix.count <= 1 }

    func contains(_ other: AddressBlock) -> Bool {
        isIPv6 == other.isIPv6 && other.prefix.starts(with: prefix)
    }
}
