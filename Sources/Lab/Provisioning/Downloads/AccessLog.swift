/// squid's log of requests, in the format that ``SquidConfiguration`` sets, plus the names that the resolver refused.
struct AccessLog {
    /// The requests, summed up by host, port and outcome.
    let record: DownloadRecord
    /// The allowed hosts that gave no answer to some request, or that limit their requests.
    private var unanswered: Set<MissedDownload> = []

    /// - Parameter unresolved: Names that the sandbox's resolver refused, each with the rule that applies to it.
    init(_ text: String, unresolved: [(name: String, rule: DownloadRule)] = []) {
        // Skip names without letters: CoreDNS detects loops by asking for a name made of two random numbers.
        // Also skip apt's search for a service record, after which it asks for the host itself.
        let names = unresolved.filter {
            $0.name.contains(where: \.isLetter) && !$0.name.contains(/^_https?\._tcp\./)
        }
        let text = names.map { "\($1.rawValue) 0 0 \(DownloadRule.dnsPort) \($0)\n" }.joined() + text
        var entries: [DownloadRecord.Entry] = []
        var places: [String: Int] = [:]
        // The last line may still be being written.
        for line in text.split(separator: "\n", omittingEmptySubsequences: false).dropLast() {
            let fields = line.split(separator: " ").map(String.init)
            // Skip lines without a host, which are connections that sent no valid request.
            guard fields.count == 5, let status = Int(fields[1]), let bytes = Int(fields[2]),
                let port = Int(fields[3]), fields[4] != "-"
            else { continue }
            let rule = DownloadRule(rawValue: fields[0])?.rawValue
            let host = fields[4]
            let outcome = rule != nil ? "refused" : (200..<400).contains(status) ? "fetched" : "failed"
            if rule == nil, [429, 502, 503, 504].contains(status) {
                let answer = status == 429 ? "status 429" : "no answer"
                unanswered.insert(
                    .init(host: host, isRefused: false, sentence: "got \(answer) from \(host):\(port)"))
            }
            let key = "\(host) \(port) \(rule ?? outcome)"
            let place = places[key] ?? entries.count
            if place == entries.count {
                places[key] = place
                entries.append(.init(host: host, port: port, outcome: outcome, rule: rule))
            }
            entries[place].requests += 1
            if rule == nil { entries[place].bytes += bytes }
        }
        record = DownloadRecord(entries: entries)
    }

    /// One sentence for each host that was refused, in the order of the first requests.
    var refusals: [String] { missed.filter(\.isRefused).map(\.sentence) }

    var missed: [MissedDownload] {
        let refused = record.entries.compactMap { entry in
            entry.rule.flatMap(DownloadRule.init).map {
                MissedDownload(
                    host: entry.host, isRefused: true,
                    sentence: $0.explanation(host: entry.host, port: entry.port))
            }
        }
        return refused + unanswered.sorted { $0.sentence < $1.sentence }
    }
}

/// A host that a sandbox has asked for in vain.
struct MissedDownload: Hashable {
    let host: String
    /// Whether the sandbox has refused it; otherwise the host has failed.
    let isRefused: Bool
    /// What has happened, without its subject, such as `refused the name pypi.org: …`.
    let sentence: String
}
