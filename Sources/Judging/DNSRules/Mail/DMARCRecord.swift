/// A DMARC policy (RFC 7489, 6.3 and 6.4).
struct DMARCRecord {
    private let text: String
    private let tags: TagList

    init(_ text: String) {
        self.text = text
        tags = TagList(text.lowercased())
    }

    /// Why a mail server would ignore the record, or a part of it.
    var problems: [RecordProblem] {
        guard text.prefixMatch(of: /[vV][ \t]*=[ \t]*DMARC1[ \t]*(;|$)/) != nil else {
            return [RecordProblem("it does not begin with `v=DMARC1;`")]
        }
        var problems = tags.problems
        // With an address for reports, a missing policy means `none` (6.6.3).
        if tags["p"] == nil, tags["rua"] == nil { problems.append(RecordProblem("it has no policy `p`")) }
        for name in tags.names where !isValid(name) {
            problems.append(RecordProblem("a tag has an invalid value", "\(name)=\(tags[name] ?? "")"))
        }
        return problems
    }

    private func isValid(_ name: String) -> Bool {
        guard let value = tags[name] else { return true }
        return switch name {
        case "p", "sp", "np": ["none", "quarantine", "reject"].contains(value)
        case "adkim", "aspf": ["r", "s"].contains(value)
        case "pct": value.wholeMatch(of: /100|0?[0-9]{1,2}/) != nil
        case "ri": UInt32(value) != nil
        case "fo": value.wholeMatch(of: /[01ds](\s*:\s*[01ds])*/) != nil
        case "rf": value == "afrf"
        case "rua", "ruf": tags.items(of: name, between: ",")?.allSatisfy(Self.isReportAddress) == true
        // Mail servers must ignore tags that they do not know.
        default: true
        }
    }

    private static func isReportAddress(_ uri: String) -> Bool {
        uri.wholeMatch(of: /(mailto:[^@\s!:]+@[\w-]+(\.[\w-]+)+|https?:\/\/[^\s!]+)(![0-9]+[kmgt]?)?/) != nil
    }
}
