import Basics

/// Finds the changes at one name that may be right or wrong, depending on what is outside the zone.
struct NameComparison {
    let name: String
    let before: Zone
    let after: Zone
    /// The old address records of this name that served a mail server which the plan keeps.
    let mailAddresses: [ZoneRecord]

    var risks: [ZoneIssue] {
        let ofMail = [otherMailServers, otherAddress, droppedSenders, otherKey, otherPolicy].compactMap(
            \.self)
        // If the whole name is removed, report only its mail risks, which are more specific.
        return ofMail.isEmpty || !after[name].isEmpty ? ofMail + [removal].compactMap(\.self) : ofMail
    }

    private var otherMailServers: ZoneIssue? {
        let old = mailServers(in: before)
        let new = mailServers(in: after)
        guard !old.isEmpty, old != new else { return nil }
        return issue(.mx, new.isEmpty ? "it no longer has a mail server" : "its mail goes to other servers")
    }

    /// The servers in the order in which senders try them; the numbers themselves do not matter.
    private func mailServers(in zone: Zone) -> [Set<String?>] {
        let ranks = Dictionary(grouping: zone[name].filter(ZoneIssue.Topic.mx.covers)) { $0.priority ?? 0 }
        return ranks.sorted { $0.key < $1.key }.map { rank in
            Set(rank.value.map { record in record.value.map { zone.answer(for: $0).name } })
        }
    }

    private var otherAddress: ZoneIssue? {
        guard !mailAddresses.isEmpty,
            Set(mailAddresses.map(\.value)) != Set(after.answer(for: name).addresses.map(\.value))
        else { return nil }
        return issue(.address, "this mail server gets other addresses")
    }

    private var droppedSenders: ZoneIssue? {
        guard before[name].contains(where: \.isSPF) else { return nil }
        let old = SPFPolicy(of: name, in: before)
        let dropped = SPFPolicy(of: name, in: after).dropped(from: old).map(\.text).distinct
        guard !dropped.isEmpty else { return nil }
        let problem = RecordProblem("it drops a sender", dropped.joined(separator: " "))
        return ZoneIssue(topic: .spf, name: name, problem: problem, sources: old.sources)
    }

    private var otherKey: ZoneIssue? {
        guard before[name].contains(where: \.isAtSelector), !keys(in: before).isSubset(of: keys(in: after))
        else { return nil }
        return issue(.dkim, "its key is replaced or removed")
    }

    /// The valid DKIM keys at the name, or the name outside the zone that has them.
    private func keys(in zone: Zone) -> Set<String> {
        let answer = zone.answer(for: name)
        guard !answer.isOpen else { return [answer.name] }
        let valid = answer.records.compactMap(\.value).map(DKIMRecord.init).filter(\.problems.isEmpty)
        return Set(valid.compactMap(\.key)).subtracting([""])
    }

    private var otherPolicy: ZoneIssue? {
        guard before[name].contains(where: \.isAtDMARC) else { return nil }
        if after[name].isEmpty { return issue(.dmarc, "its policy is removed") }
        let answer = after.answer(for: name)
        let movesOutside = answer.isOpen && answer.name != before.answer(for: name).name
        guard movesOutside || answer.records.contains(where: { $0.value == nil }) else { return nil }
        return issue(.dmarc, "the plan does not show its new policy")
    }

    private var removal: ZoneIssue? {
        if after[name].isEmpty { return issue(.name, "it is removed") }
        let leadsToHost = ZoneIssue.Topic.address.covers
        // No browser asks for a name with an underscore.
        guard !name.contains("_"), before[name].contains(where: leadsToHost),
            !after[name].contains(where: leadsToHost)
        else { return nil }
        return issue(.name, "it no longer has an address")
    }

    private func issue(_ topic: ZoneIssue.Topic, _ words: String) -> ZoneIssue {
        ZoneIssue(topic: topic, name: name, problem: RecordProblem(words))
    }
}
