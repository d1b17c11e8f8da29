import Basics

/// What the SPF record of a name allows, with all that it includes from its own zone.
struct SPFPolicy {
    /// A network, or a term that only a name server could turn into addresses.
    struct Sender: Hashable {
        let text: String
        var block: AddressBlock?

        func covers(_ other: Sender) -> Bool {
            guard let block, let otherBlock = other.block else { return text == other.text }
            return block.contains(otherBlock)
        }
    }

    /// The limit of RFC 7208, 4.6.4.
    static let mostLookups = 10

    private(set) var senders: [Sender] = []
    private(set) var allowsEveryone = false
    /// The number of DNS lookups; an `include` of another zone counts as one, although it may need more.
    private(set) var lookups = 0
    /// The records that were read.
    private(set) var sources: [ZoneRecord] = []
    /// The senders that an earlier term has denied.
    private var denied: [Sender] = []
    private let zone: Zone

    init(of name: String, in zone: Zone) {
        self.zone = zone
        read(name, allowing: true)
    }

    /// The senders that an earlier policy allows, and this one does not.
    func dropped(from earlier: SPFPolicy) -> [Sender] {
        let newlyDenied = Set(denied).subtracting(earlier.denied)
        let allowed = Set(senders)
        return earlier.senders.distinct.filter { old in
            let isAllowed = allowed.contains(old) || allowed.contains { $0.covers(old) }
            return !isAllowed || newlyDenied.contains(where: old.covers)
        }
    }

    private mutating func read(_ name: String, allowing: Bool) {
        for record in zone.answer(for: name).spf {
            sources.append(record)
            // The bound ends a loop of includes. More than `mostLookups` is a fault already.
            for term in SPFRecord(record.value ?? "").terms where lookups <= 3 * Self.mostLookups {
                follow(term, of: name, allowing: allowing && term.allows)
            }
        }
    }

    private mutating func follow(_ term: SPFRecord.Term, of name: String, allowing: Bool) {
        if term.needsLookup { lookups += 1 }
        if term.kind == .all || term.block?.isEveryone == true || term.ipv4Length == 0 || term.ipv6Length == 0
        {
            allowsEveryone = allowsEveryone || allowing
            return
        }
        let target = term.domain ?? name
        let answer = zone.answer(for: target)
        if term.needsLookup { sources += answer.aliases }
        let found: [Sender]
        switch term.kind {
        case .ip4, .ip6:
            found = [Sender(text: term.text, block: term.block)]
        case .include, .redirect:
            guard answer.spf.isEmpty else { return read(target, allowing: allowing) }
            found = [Sender(text: "include:\(answer.name)")]
        case .a where !answer.addresses.isEmpty:
            sources += answer.addresses
            found = answer.addresses.filter { !$0.isProxied }.map { record in
                let isIPv6 = record.type == "AAAA"
                let address = record.value ?? ""
                let length = isIPv6 ? term.ipv6Length : term.ipv4Length
                return Sender(text: address, block: AddressBlock(address, length: length, isIPv6: isIPv6))
            }
        default:
            let host = term.kind == .a ? answer.name : target
            found = [Sender(text: "\(term.kind):\(host)\(term.text.drop { $0 != "/" })")]
        }
        if allowing {
            senders += found.filter { sender in !denied.contains { $0.covers(sender) } }
        } else {
            denied += found
        }
    }
}
