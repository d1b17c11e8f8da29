/// Finds what a mail server or a browser would fail on at one name of a zone.
struct NameCheck {
    private(set) var faults: [ZoneIssue] = []
    private let name: String
    private let zone: Zone
    private var records: [ZoneRecord] { zone[name] }

    private nonisolated(unsafe) static let noHost = /[\s:",]|\.\.|^[0-9.]*$/

    init(of name: String, in zone: Zone) {
        self.name = name
        self.zone = zone
        if zone.repeatsDomain(name) { add(.name, "it repeats the domain") }
        for record in records {
            if record.isAlias { checkPlace(ofAlias: record) }
            if let value = record.value { check(value, of: record) }
        }
        checkSPF()
        if records.contains(where: \.isAtDMARC) { checkDMARC() }
        if records.contains(where: \.isAtSelector) { checkDKIM() }
    }

    private mutating func check(_ value: String, of record: ZoneRecord) {
        switch record.type {
        case "A", "AAAA":
            if AddressBlock(value, isIPv6: record.type == "AAAA") == nil {
                add(.address, "it is not valid", value)
            }
        case "CNAME":
            let answer = zone.answer(for: value)
            check(target: value, exists: !answer.records.isEmpty, for: .name)
        case "MX" where value.isEmpty:
            if records.count(where: ZoneIssue.Topic.mx.covers) > 1 {
                add(.mx, "one record says that the name takes no mail, and another names a server")
            }
        case "MX":
            check(mailServer: value, for: .mx)
            if zone.answer(for: value).aliases.first?.isFlattened == false {
                add(.mx, "it names an alias, which mail servers need not follow", value)
            }
        case "SRV":
            // Weight and port may come before the host. A host of `.` means that there is no such service.
            guard let host = value.firstMatch(of: /\S+$/).map({ String($0.output) }) else { return }
            if name.contains(/^_(submission|imap|pop3|smtp)s?\./) {
                check(mailServer: host, for: .name)
            } else {
                check(target: host, exists: !zone.answer(for: host).addresses.isEmpty, for: .name)
            }
        default: break
        }
    }

    private mutating func checkPlace(ofAlias alias: ZoneRecord) {
        let others = records.filter { $0.address != alias.address }
        if others.contains(where: { !alias.isFlattened || $0.isAddress || $0.isAlias }) {
            add(.name, "it has a CNAME beside another record")
        }
    }

    private mutating func check(target: String, exists: Bool, for topic: ZoneIssue.Topic) {
        let answer = zone.answer(for: target)
        if topic != .spf, target.contains(Self.noHost) {
            add(topic, "its target is not a host's name", target)
        } else if answer.isLoop {
            add(
                topic, "its target leads into a loop, or through more than \(Zone.mostAliases) aliases",
                target)
        } else if !exists, !answer.isOpen {
            let problem = RecordProblem("its target is in this zone, but the plan has no such record", target)
            faults.append(ZoneIssue(topic: topic, name: name, problem: problem, missingTarget: target))
        }
    }

    private mutating func check(mailServer host: String, for topic: ZoneIssue.Topic) {
        let answer = zone.answer(for: host)
        check(target: host, exists: !answer.addresses.isEmpty, for: topic)
        guard answer.route.contains(where: \.isProxied) else { return }
        if topic == .spf {
            addRisk(topic, "it names a proxied host, so it allows the proxy and not that host", host)
        } else if answer.name.isWithin("cfargotunnel.com") {
            add(topic, "it names a host behind a tunnel, which carries no mail", host)
        } else {
            // Cloudflare answers with a name of its own, such as `_dc-mx.ID.example.org`, which leads to the origin.
            addRisk(
                topic, "it names a proxied host, so mail must bypass the proxy and reach its origin", host)
        }
    }

    private mutating func checkSPF() {
        let texts = records.filter(\.isSPF).compactMap(\.value)
        guard !texts.isEmpty else { return }
        if texts.count > 1 {
            add(.spf, "it has more than one SPF record, so mail servers accept none of them")
        }
        for record in texts.map(SPFRecord.init(_:)) {
            add(.spf, record.problems)
            for term in record.terms { check(term) }
        }
        let policy = SPFPolicy(of: name, in: zone)
        if policy.allowsEveryone { add(.spf, "it allows everyone to send") }
        if policy.lookups > SPFPolicy.mostLookups {
            add(.spf, "it needs more than the \(SPFPolicy.mostLookups) lookups that mail servers make")
        }
    }

    private mutating func check(_ term: SPFRecord.Term) {
        let target = term.domain ?? name
        let found = zone.answer(for: target).records
        switch term.kind {
        case .a: check(mailServer: target, for: .spf)
        case .mx: check(target: target, exists: found.contains(where: ZoneIssue.Topic.mx.covers), for: .spf)
        case .include, .redirect:
            check(target: target, exists: found.contains(where: ZoneIssue.Topic.spf.covers), for: .spf)
            if found.allSatisfy(\.isAddress) { checkAliases(from: target, for: .spf) }
        default: break
        }
    }

    private mutating func checkDMARC() {
        checkAliases(from: name, for: .dmarc)
        // Mail servers skip other texts, but if there is no policy, such a text was meant as one.
        let policies = texts.filter { $0.contains(/(?i)v\s*=\s*dmarc/) }
        if policies.count > 1 {
            add(.dmarc, "it has more than one DMARC record, so mail servers use none of them")
        }
        for text in policies.isEmpty ? texts : policies { add(.dmarc, DMARCRecord(text).problems) }
    }

    private mutating func checkDKIM() {
        checkAliases(from: name, for: .dkim)
        if texts.count > 1 { add(.dkim, "it has more than one key, and mail servers may try only one") }
        for text in texts { add(.dkim, DKIMRecord(text).problems) }
    }

    /// The texts that a client gets for the name.
    private var texts: [String] {
        zone.answer(for: name).records.filter { $0.type == "TXT" }.compactMap(\.value)
    }

    private mutating func checkAliases(from start: String, for topic: ZoneIssue.Topic) {
        if zone.answer(for: start).aliases.contains(where: \.isFlattened) {
            add(topic, "it needs a CNAME that is proxied or flattened, so mail servers do not get the text")
        }
    }

    private mutating func add(_ topic: ZoneIssue.Topic, _ words: String, _ culprit: String? = nil) {
        add(topic, [RecordProblem(words, culprit)])
    }

    private mutating func addRisk(_ topic: ZoneIssue.Topic, _ words: String, _ culprit: String) {
        add(topic, words, culprit)
        faults[faults.count - 1].isRisk = true
    }

    private mutating func add(_ topic: ZoneIssue.Topic, _ problems: [RecordProblem]) {
        let sources = zone.answer(for: name).records.filter { $0.name != name }
        faults += problems.map { ZoneIssue(topic: topic, name: name, problem: $0, sources: sources) }
    }
}
