/// The records of one zone before or after a plan; it answers queries as its name server would.
struct Zone: Sendable {
    enum Moment { case before, after }

    /// What a client finds for a name.
    struct Answer {
        /// The name at which the aliases end.
        var name: String
        /// The CNAME records that were followed.
        var aliases: [ZoneRecord] = []
        var records: [ZoneRecord] = []
        /// Whether the rest of the answer is in another zone, or unknown until apply.
        var isOpen = false
        /// Whether the aliases lead into a loop, or are more than a resolver follows.
        var isLoop = false

        var addresses: [ZoneRecord] { records.filter(\.isAddress) }
        var spf: [ZoneRecord] { records.filter(\.isSPF) }
        /// The aliases and address records that lead to the name's addresses.
        var route: [ZoneRecord] { aliases + addresses }
    }

    /// Resolvers give up at about this many aliases in a row.
    static let mostAliases = 16

    let domain: String?
    private var byName: [String: [ZoneRecord]] = [:]
    /// The names for which other name servers answer.
    private let delegated: Set<String>

    init(of changes: [ResourceChange], _ moment: Moment, domain: String?, flattensAll: Bool) {
        self.domain = domain
        let all = changes.compactMap { ZoneRecord($0, moment, domain: domain, flattensAll: flattensAll) }
        delegated = Set(all.filter { $0.type == "NS" && $0.name != domain ?? "@" }.map(\.name))
        var seen: Set<[String]> = []
        for record in all where record.type == "NS" || !isDelegated(record.name) {
            // A migration to version 5 of the provider forgets and imports each record, so the plan has it twice.
            if let identity = record.identity, !seen.insert(identity).inserted { continue }
            byName[record.name, default: []].append(record)
        }
    }

    var records: [ZoneRecord] { Array(byName.values.joined()) }

    var names: [String] { byName.keys.sorted() }

    /// The records that have exactly this name.
    subscript(name: String) -> [ZoneRecord] { byName[name] ?? [] }

    /// The hosts that its MX records name.
    var mailServers: Set<String> {
        Set(records.filter { $0.type == "MX" }.compactMap(\.value))
    }

    /// Whether a name is like `www.example.org.example.org`.
    func repeatsDomain(_ name: String) -> Bool { domain.map { name.isWithin("\($0).\($0)") } ?? false }

    func answer(for name: String) -> Answer {
        var answer = Answer(name: name)
        while knows(answer.name) {
            let found = records(matching: answer.name)
            // A flattened alias passes on only addresses.
            let isHidden = answer.aliases.contains(where: \.isFlattened)
            answer.records += found.filter { isHidden ? $0.isAddress : !$0.isAlias }
            guard let alias = found.first(where: \.isAlias) else { return answer }
            answer.isLoop =
                answer.aliases.count == Self.mostAliases
                || answer.aliases.contains { $0.address == alias.address }
            guard !answer.isLoop else { return answer }
            answer.aliases.append(alias)
            answer.name = alias.value ?? "(unknown)"
        }
        answer.isOpen = true
        return answer
    }

    /// Whether this zone can answer for a name; it cannot for one with an SPF macro, which depends on the sender.
    private func knows(_ name: String) -> Bool {
        guard !isDelegated(name), !name.contains("%") else { return false }
        return domain.map(name.isWithin) ?? (byName[name] != nil)
    }

    private func isDelegated(_ name: String) -> Bool {
        !delegated.isEmpty && name.enclosingDomains.contains(where: delegated.contains)
    }

    /// A name's own records, or those of the nearest wildcard.
    private func records(matching name: String) -> [ZoneRecord] {
        if let own = byName[name] { return own }
        for parent in name.enclosingDomains.dropFirst() {
            if let wildcard = byName["*.\(parent)"] { return wildcard }
            if byName[parent] != nil { break }
        }
        return []
    }
}
