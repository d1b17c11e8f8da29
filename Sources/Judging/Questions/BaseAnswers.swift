import Basics

/// The answers of the healthy lab, which are the reference for judging a change or a recovery.
package struct BaseAnswers: Codable, Sendable {
    /// The answers that were the same in each round.
    private(set) var steady: [Answer]
    /// The labels of the questions whose answers vary by themselves, and which are left out.
    package private(set) var varying: [String] = []
    /// The ids of the answers of all rounds.
    private(set) var seen: Set<String>
    package private(set) var unasked: [Answers.Unasked]
    /// The base cannot be asked about a way that only the change has, so all its ways are kept.
    let ways: [String: ClusterWays]?

    package init(_ first: Answers) {
        ways = first.ways
        let all = first.all + (ways ?? [:]).flatMap { WayComparison.guardedRoutes(of: $0.value, on: $0.key) }
        steady = all.filter { ![.error, .refusal].contains($0.kind) }.sorted { $0.label < $1.label }
        seen = Set(all.map(\.id))
        unasked = first.unasked
    }

    /// Whether a question timed out in only one of the base and `round`, which a busy host may have caused.
    package func differsByTimeout(from round: Answers) -> Bool {
        let later = round.byID
        return Set(unasked) != Set(round.unasked)
            || steady.contains { old in later[old.id].map { $0.isTimeout != old.isTimeout } == true }
    }

    /// The labels of the questions that have run out of time in each round, although no firewall drops their port.
    package var timeouts: [String] {
        let closedPorts = Set(steady.filter { $0.kind == .port && $0.outcome == .silent }.map(\.label))
        return steady.filter { $0.isTimeout && $0.kind != .port && !closedPorts.contains($0.portLabel ?? "") }
            .map(\.label)
    }

    /// Whether a host that is less busy might get more answers.
    package var hasTimeout: Bool { !timeouts.isEmpty || unasked.contains { $0.isLate == true } }

    /// Leaves out the answers that another round in the same lab has not repeated.
    package mutating func confirm(by round: Answers) {
        var later = round.byID
        // A job may use a further database during one round, which must not hide those that are always in use.
        for (index, old) in steady.enumerated() where old.kind == .database {
            let common = old.grants.intersection(later[old.id]?.grants ?? [])
            guard !common.isEmpty else { continue }
            steady[index].grants = common
            later[old.id]?.grants = common
        }
        func isRepeated(_ old: Answer) -> Bool {
            later[old.id]?.outcome == old.outcome && later[old.id]?.grants == old.grants
                && later[old.id]?.otherHost == old.otherHost
        }
        // The clients of a database come and go, and so do UDP sockets and programs. A route is compared even if it varies.
        varying += steady.filter {
            !isRepeated($0) && ![.database, .udp, .program, .route].contains($0.kind)
        }.map(
            \.label)
        steady = steady.filter { isRepeated($0) || $0.kind == .route }
        for index in steady.indices {
            let old = steady[index]
            steady[index].shows = old.shows?.filter { later[old.id]?.shows?[$0.key] != nil }
            let dropped = (old.shows ?? [:]).keys.filter { steady[index].shows?[$0] == nil }
            if !dropped.isEmpty { varying.append("the rows of \(dropped.sorted().inWords) on \(old.label)") }
        }
        keepNumbers(repeatedIn: round)
        seen.formUnion(later.keys)
        unasked = (unasked + round.unasked).distinct
    }

    /// Leaves out the lines of a page that another round in the base has not shown, such as clocks and counters.
    package mutating func keepNumbers(repeatedIn round: Answers) {
        let later = round.byID
        for (index, old) in steady.enumerated() {
            guard let new = later[old.id], new.rows != old.rows else { continue }
            steady[index].rows = old.rows?.map { row in
                var row = row
                let again = new.rows?.first(where: row.isOfSameRow)?.lines ?? []
                row.lines.removeAll { !again.contains($0) }
                return row
            }
        }
    }

    /// Leaves out the answers with these labels, which are known to vary.
    package mutating func leaveOut(_ labels: [String]) {
        steady.removeAll { labels.contains($0.label) }
        varying = (varying + labels).distinct
    }

    /// Whether the log with this label has errors even in the base.
    package func hasErrors(in log: String) -> Bool { !errors(in: log).isEmpty }

    func errors(in log: String) -> [Substring] {
        seen.filter { $0.hasPrefix("\(log): ") }.map { $0.trimmingPrefix("\(log): ") }
    }

    var byID: [String: Answer] { Dictionary(steady.map { ($0.id, $0) }) { first, _ in first } }

    package var pagesWithForms: [Answer.PageWithForms] { steady.compactMap(\.forms) }

    package var hasWorkingPage: Bool { steady.contains { $0.kind == .page && $0.outcome == .works } }

    /// Whether any round of the base has had an answer with this label.
    package func hasSeen(_ label: String) -> Bool { seen.contains(label) }

    /// The labels of the questions whose answers are compared.
    package var labels: [String] { steady.map(\.label) }

    /// Whether the pages were searched for the values of tables, which older records do not have.
    package var hasReadPages: Bool { steady.contains { $0.shows != nil && $0.outcome == .works } }

    /// For each site and each way to log in, the first page that asks for a login which `passed` does not have.
    package func logins(notAmong passed: BaseAnswers?) -> [String] {
        let logins = (passed?.steady ?? []).filter { $0.kind == .login }
        // A cluster serves the same app by HTTP and by HTTPS.
        func door(of answer: Answer) -> [Substring?] {
            [answer.site?.drop { $0 != ":" }, answer.login?[...]]
        }
        var known = Set(logins.map(door))
        let doors = steady.filter { $0.kind == .page && $0.login != nil }.sorted {
            $0.name.count < $1.name.count
        }
        return doors.filter { known.insert(door(of: $0)).inserted }
            .map { String($0.name.trimmingPrefix("page ")) }.sorted()
    }

    /// What is asked, such as `1 port, 6 pages`; empty if nothing is.
    package var summary: String {
        let counted = steady.filter {
            ![.paths, .udp].contains($0.kind) && $0.outcome != .silent
                && ($0.program?.part ?? .beside) == .beside
        }
        let kinds = Answer.Kind.allCases.map { kind in
            (noun: kind.noun, count: counted.count { $0.kind == kind })
        }
        let withData = counted.count { $0.shows?.isEmpty == false }
        return kinds.filter { $0.count > 0 }.sorted { $0.count > $1.count }.map { noun, count in
            count.counting(noun) + (noun == "page" && withData > 0 ? " (\(withData) with old data)" : "")
        }.joined(separator: ", ")
    }

    /// The services that accept a connection but were asked nothing else, such as `dovecot on post (143, 993)`.
    package var knownOnlyByPort: [String] {
        let understood = steady.filter {
            ![.port, .certificate, .udp].contains($0.kind) && $0.outcome != .silent
        }
        let understoodPorts = Set(understood.map(\.portLabel))
        return steady.filter {
            $0.kind == .port && $0.outcome == .works && !understoodPorts.contains($0.portLabel)
        }.portsByService
    }

    /// The services with UDP ports, which are never queried, such as `chrony on box (123)`, keyed by machine.
    package func udpServices(besides round: Answers) -> [String: [String]] {
        Dictionary(grouping: (steady + round.all).filter { $0.kind == .udp }, by: \.place)
            .mapValues(\.portsByService)
    }
}

extension [Answer] {
    fileprivate var portsByService: [String] {
        let byService = Dictionary(grouping: self) { "\($0.service ?? "a forwarded port") on \($0.place)" }
        return byService.map { service, ports in
            let numbers = ports.compactMap(\.port).distinct.sorted().map(String.init)
            return "\(service) (\(numbers.inWords))"
        }.sorted()
    }
}
