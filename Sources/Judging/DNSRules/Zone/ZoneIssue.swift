/// Something about one name that is wrong, or that a person should see.
struct ZoneIssue {
    /// The part of a name's records that it is about, as `--may-differ` spells it.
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
    /// The records of other names from which its culprit may come.
    var sources: [ZoneRecord] = []
    /// A name of the zone that lacks the records which this one needs.
    var missingTarget: String?
    /// Whether mail may still work, so that a person can declare it.
    var isRisk = false

    func isSame(as other: ZoneIssue) -> Bool {
        (topic, name, problem) == (other.topic, other.name, other.problem)
    }
}
