/// squid's log of requests, in the format that ``SquidConfiguration`` sets, plus the names that the resolver refused.
struct AccessLog {
    /// The requests, summed up by host, port and outcome.
    let record: DownloadRecord
    /// The allowed hosts that gave no answer to some request, each as `HOST:PORT`.
    private(set) var unreachable: Set<String> = []

    /// - Parameter unresolved: Names that the sandbox's resolver refused, each with the rule that applies to it.
    init(_ text: String, unresolved: [(name: String, rule: DownloadRule)] = []) {
        // Skip names without letters: CoreDNS detects loops by asking for a name made of two random numbers.
        let names = unresolved.filter { $0.name.contains(where: \.isLetter) }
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
            if rule == nil, (502...504).contains(status) { unreachable.insert("\(host):\(port)") }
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
    var refusals: [String] {
        record.entries.compactMap { entry in
            entry.rule.flatMap(DownloadRule.init)?.explanation(host: entry.host, port: entry.port)
        }
    }
}
