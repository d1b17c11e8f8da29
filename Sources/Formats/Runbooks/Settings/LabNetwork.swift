import StrictYAML

/// An IPv4 network inside the lab that is no machine's, such as that of Kubernetes' Services or pods.
struct LabNetwork: Sendable, Hashable {
    private let base: UInt32
    private let hostBits: Int

    init(_ node: YAMLNode) throws(YAMLError) {
        let text = try node.string()
        let parts = text.split(separator: "/", omittingEmptySubsequences: false)
        guard parts.count == 2, let base = Self.number(parts[0]), let length = Int(parts[1]),
            (1...32).contains(length)
        else { throw node.error("`\(text)` is not an IPv4 network, such as 10.43.0.0/16") }
        self.base = base
        hostBits = 32 - length
    }

    func contains(_ host: String) -> Bool {
        Self.number(host[...]).map { $0 >> hostBits == base >> hostBits } ?? false
    }

    static func isAddress(_ host: String) -> Bool { number(host[...]) != nil }

    private static func number(_ address: Substring) -> UInt32? {
        let bytes = address.split(separator: ".", omittingEmptySubsequences: false).map { UInt8($0) }
        guard bytes.count == 4, !bytes.contains(nil) else { return nil }
        return bytes.compactMap(\.self).reduce(0) { $0 << 8 | UInt32($1) }
    }
}
