/// Substitutes what is known before a drill into blocks: fixed values, and the lab's machines for other host names.
struct ValueSetting: Sendable {
    private let values: Replacement
    private let hosts: Replacement
    private let spellings: [String]
    /// The machines, by `ADDRESS:PORT` of the SSH ports that are forwarded to them.
    private let forwarded: [String: String]

    init(_ settings: RunbookSettings) {
        // A secret's placeholder maps to itself here, so that a shorter placeholder does not replace a part of it.
        let pairs = settings.values.flatMap { value in
            value.spellings.map { spelling in
                if case .fixed(let text) = value.source { (spelling, text) } else { (spelling, spelling) }
            }
        }
        values = Replacement(pairs, of: .placeholder)
        spellings = pairs.map(\.0)
        forwarded = settings.replacedAddresses.filter { $0.key.has(":") }
        let replaced = settings.replacedAddresses.filter { address, _ in
            !settings.hosts.contains { $0.written == address }
        }
        hosts = Replacement(
            settings.hosts.filter { $0.machine != HostAlias.operatorSide }.map { ($0.written, $0.machine) }
                + replaced.map { ($0.key, $0.value) },
            of: .host)
    }

    /// Rewrites `ssh -p PORT ADDRESS` to port 22 of the machine that the port is forwarded to.
    private func withoutForwardedPorts(_ script: String) -> String {
        guard !forwarded.isEmpty else { return script }
        return script.split(separator: "\n", omittingEmptySubsequences: false).map { line in
            for port in line.matches(of: /(?: -[pP] ?|Port[= ])(\d+)/).map(\.1) {
                let pairs = forwarded.filter { $0.key.hasSuffix(":\(port)") }.map {
                    (String($0.prefix { $0 != ":" }), $1)
                }
                let direct = line[..<port.startIndex] + "22" + line[port.endIndex...]
                let replaced = Replacement(pairs, of: .host)(String(direct))
                if replaced != direct { return replaced }
            }
            return String(line)
        }.joined(separator: "\n")
    }

    func applied(to written: Block) -> Block {
        var block = written.replacing(script: hosts(withoutForwardedPorts(values(written.script))))
        block.written = block.script == written.script ? nil : written.script
        block.settled = spellings
        return block
    }
}
