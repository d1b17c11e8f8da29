import Basics

/// The throwaway zone before and after a plan.
struct ZoneChange {
    let before: Zone
    let after: Zone
    /// Notes for the reader on how the plan was interpreted.
    private(set) var notes: [String] = []
    private let records: [ResourceChange]
    private let settings: ZoneSettings
    /// The faults by DNS name, before the plan (`oldFaults`) and after it (`faults`).
    private let oldFaults: [String: [ZoneIssue]]
    private let faults: [String: [ZoneIssue]]
    /// The resources that give the mail servers their addresses.
    private let mailServerResources: Set<String>

    init(of plan: TofuPlan, in zone: ThrowawayZone) {
        records = plan.changes.filter { $0.isRecord && ($0.before ?? $0.after)?[.zoneID] == zone.id }
        let stated = zone.name ?? records.statedDomain
        let domain = stated ?? records.likelyDomain
        settings = ZoneSettings(of: plan, in: zone)
        let before = Zone(of: records, .before, domain: domain, flattensAll: settings.flattensAll(.before))
        self.before = before
        after = Zone(of: records, .after, domain: domain, flattensAll: settings.flattensAll(.after))
        mailServerResources = Set(before.mailServers.flatMap { before.answer(for: $0).route }.map(\.address))
        oldFaults = before.faults
        faults = after.faults
        if stated == nil, !records.isEmpty {
            let guess =
                domain.map { "taken to be \($0)" } ?? "unknown, so names and targets are only partly checked"
            notes.append(
                "The zone's domain is \(guess). Give it with --zone-name, or as `throwawayZone.name`.")
        }
    }

    var findings: [DNSFinding] {
        let ofFaults = after.names.flatMap { faults[$0] ?? [] }.compactMap { fault in
            kind(of: fault).map { finding($0, fault) }
        }
        return (ofFaults + risks.map { finding(.risk, $0) } + settings.risks + unknown).distinct
    }

    private var risks: [ZoneIssue] {
        let keptServers = before.mailServers.intersection(after.mailServers)
        let addresses = Dictionary(
            grouping: keptServers.flatMap { before.answer(for: $0).addresses }, by: \.name)
        return before.names.filter { !before.repeatsDomain($0) }.flatMap { name in
            NameComparison(name: name, before: before, after: after, mailAddresses: addresses[name] ?? [])
                .risks
        }
    }

    /// One line for the old and one for the new form of each record that the plan changes, without sensitive values.
    var changedRecords: [String] {
        let changed = Set(records.filter { !$0.action.leavesAlone }.map(\.address.text))
        func lines(_ zone: Zone, as moment: Zone.Moment) -> [String] {
            zone.records.filter { changed.contains($0.address) }.map { record in
                "\(moment) \(record.hasSensitiveName ? record.address : record.name) \(record.shown) \(record.isFlattened)"
            }
        }
        return (lines(before, as: .before) + lines(after, as: .after)).sorted()
    }

    /// Whether a resource gives a mail server its address.
    func isMailServer(_ change: ResourceChange) -> Bool { mailServerResources.contains(change.address.text) }

    /// Whether removing a mail record fixes a fault, as removing the second of two SPF records does.
    func isRepair(removing topic: ZoneIssue.Topic, at name: String) -> Bool {
        func hasFault(_ all: [String: [ZoneIssue]]) -> Bool {
            all[name, default: []].contains { [topic, .name].contains($0.topic) && !$0.isRisk }
        }
        let isRepaired = hasFault(oldFaults) && !hasFault(faults)
        return isRepaired && (after[name].contains(where: topic.covers) || before.repeatsDomain(name))
    }

    /// How `--may-differ` names some records; a resource's address stands for a sensitive name.
    func subject(_ topic: ZoneIssue.Topic, at name: String) -> String {
        let hidden = (before[name] + after[name]).first(where: \.hasSensitiveName)
        return "\(topic.rawValue) \(hidden?.address ?? name)"
    }

    /// The kind of finding for a fault; nil for a risk that the zone already had.
    private func kind(of fault: ZoneIssue) -> DNSFinding.Kind? {
        if oldFaults[fault.name, default: []].contains(where: fault.isSame) {
            return fault.isRisk ? nil : .oldFault
        }
        if fault.isRisk { return .risk }
        // A name that this root has never had may be managed somewhere else.
        if let target = fault.missingTarget, before[target].isEmpty,
            before.answer(for: target).records.isEmpty,
            !after.repeatsDomain(target)
        {
            return .risk
        }
        return .fault
    }

    private func finding(_ kind: DNSFinding.Kind, _ issue: ZoneIssue) -> DNSFinding {
        let old = before[issue.name].filter(issue.topic.covers)
        let new = after[issue.name].filter(issue.topic.covers)
        let culprit = (old + new + issue.sources).contains(where: \.isSensitive) ? nil : issue.problem.culprit
        return DNSFinding(
            kind: kind, subject: subject(issue.topic, at: issue.name),
            reason: issue.problem.words + (culprit.map { ": \($0)" } ?? ""),
            before: old.map(\.shown), after: new.map(\.shown))
    }

    private var unknown: [DNSFinding] {
        records.compactMap { change in
            guard let attributes = change.after else { return nil }
            var keys = [ResourceChange.Key.name, .type, .proxied].filter(attributes.isUnknown)
            if let record = ZoneRecord(change, .after, domain: after.domain) {
                if record.value == nil, ZoneRecord.judgedTypes.contains(record.type) { keys.append(.content) }
                if record.type == "MX", attributes.isUnknown(.priority) { keys.append(.priority) }
            }
            guard !keys.isEmpty else { return nil }
            return DNSFinding(
                kind: .unknown, subject: "record \(change.address.text)",
                reason: "this is unknown until apply, and was not checked: \(keys.map(\.rawValue).inWords)")
        }
    }
}

extension Zone {
    fileprivate var faults: [String: [ZoneIssue]] {
        Dictionary(grouping: names.flatMap { NameCheck(of: $0, in: self).faults }, by: \.name)
    }
}
