/// Sets what is known before a drill into blocks: fixed values, and the lab's machines for other names.
struct ValueSetting: Sendable {
    private let values: Replacement
    private let hosts: Replacement
    private let spellings: [String]

    init(_ settings: RunbookSettings) {
        // A secret's spelling stands for itself here, so that a shorter fixed one does not replace a part of it.
        let pairs = settings.values.flatMap { value in
            value.spellings.map { spelling in
                if case .fixed(let text) = value.source { (spelling, text) } else { (spelling, spelling) }
            }
        }
        values = Replacement(pairs, of: .placeholder)
        spellings = pairs.map(\.0)
        let replaced = settings.replacedAddresses.filter { address, _ in
            !settings.hosts.contains { $0.written == address }
        }
        hosts = Replacement(
            settings.hosts.filter { $0.machine != HostAlias.operatorSide }.map { ($0.written, $0.machine) }
                + replaced.map { ($0.key, $0.value) },
            of: .host)
    }

    func applied(to written: Block) -> Block {
        var block = written.replacing(script: hosts(values(written.script)))
        block.written = block.script == written.script ? nil : written.script
        block.settled = spellings
        return block
    }
}
