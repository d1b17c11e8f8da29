/// Something about one name that is wrong, or that a person should see.
struct ZoneIssue {
    /// Which of a name's records the issue is about, spelt as in `--may-differ`.
    enum Topic: String {
        case mx = "MX"
        case spf = "SPF"
        case dkim = "DKIM"
        case dmarc = "DMARC"
        case address, name

        func covers(_ record: ZoneRecord) -> Bool {
            switch self {
            case .mx: record.type == "MX"
            case .spf: record.isSPF || record.type == "TXT" && record.value == nil
            case .address: record.isAddress || record.isAlias
            case .dkim, .dmarc, .name: true
            }
        }
    }

    let topic: Topic
    let name: String
    let problem: RecordProblem
    /// The records of other names that the problem's `culprit` may come from.
    var sources: [ZoneRecord] = []
    /// A name in the zone that this name points to, but that lacks the needed records.
    var missingTarget: String?
    /// Whether mail may still work, so that a person can allow the issue with `--may-differ`.
    var isRisk = false

    func isSame(as other: ZoneIssue) -> Bool {
        (topic, name, problem) == (other.topic, other.name, other.problem)
    }
}
