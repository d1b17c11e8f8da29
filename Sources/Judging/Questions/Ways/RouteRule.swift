import Basics

/// A request that is only made up, to tell routes apart.
struct RouteRequest: Hashable {
    var host: String
    var path: String
    /// Empty for a GET.
    var methods: Set<String> = []
    /// The other conditions that it meets, such as `header A b`.
    var others: Set<String> = []

    /// What it has besides its URL, in words.
    var conditions: [String] { (methods.map { "method \($0)" } + others).sorted() }
}

/// A request must meet all conditions of one of a rule's alternatives.
typealias RouteRule = [[RouteCondition]]

struct RouteCondition: Codable, Sendable, Hashable {
    enum Subject: String, Codable, Sendable {
        case host, path, method, other
    }

    let subject: Subject
    /// A regular expression for a host or a path, the name of a method, or the words of another condition.
    let text: String
    let isWanted: Bool
    /// Some hosts or paths that match.
    let examples: [String]

    func holds(for request: RouteRequest, by patterns: Patterns) -> Bool {
        let isMet =
            switch subject {
            case .host: examples.contains(request.host) || patterns.find(text, in: request.host)
            case .path: examples.contains(request.path) || patterns.find(text, in: request.path)
            case .method: text == "GET" ? request.methods.isEmpty : request.methods.contains(text)
            case .other: request.others.contains(text)
            }
        return isMet == isWanted
    }

    fileprivate var paths: [String] { examples.map { $0.hasPrefix("/") ? $0 : "/\($0)" } }

    /// Whether it may also match below the prefix of another rule, as a pattern for all images does.
    fileprivate var isFloating: Bool {
        let rest = text.trimmingPrefix("(?i)")
        guard rest.hasPrefix("^/"), let next = rest.dropFirst(2).first else { return true }
        return !(next.isLetter || next.isNumber || next == "_" || next == "$")
    }
}

extension [RouteCondition] {
    fileprivate func wanted(_ subject: RouteCondition.Subject) -> Self {
        filter { $0.subject == subject && $0.isWanted }
    }
}

extension RouteRule {
    /// One plain request for each alternative.
    var frontPages: [RouteRequest] {
        flatMap { alternative in
            let hosts = alternative.wanted(.host).compactMap(\.examples.first)
            let paths = alternative.wanted(.path).compactMap(\.paths.first)
            return (hosts.isEmpty ? ["any.example"] : hosts).flatMap { host in
                (paths.isEmpty ? ["/"] : paths).map { RouteRequest(host: host, path: $0) }
            }
        }
    }

    func matches(_ request: RouteRequest, by patterns: Patterns) -> Bool {
        contains { $0.allSatisfy { $0.holds(for: request, by: patterns) } }
    }

    /// Whether it may match some request to this host.
    func serves(_ host: String, by patterns: Patterns) -> Bool {
        map { $0.filter { $0.subject == .host } }.matches(RouteRequest(host: host, path: "/"), by: patterns)
    }

    /// Requests that tell the alternatives apart, the plainest first.
    func requests(to host: String) -> [RouteRequest] {
        // What one alternative excepts may be what another one gets.
        let ofPaths = joined().filter { $0.subject == .path }
        let starts = Set(["/", "/a"] + ofPaths.flatMap(\.paths))
        let endings = Set(ofPaths.filter(\.isFloating).flatMap(\.paths))
        let below = starts.flatMap { start in
            let folder = start[
                ..<(start.lastIndex { $0 != "/" }.map(start.index(after:)) ?? start.startIndex)]
            return endings.map { "\(folder)\($0)" }
        }
        let paths = starts.union(below).sorted { ($0.count, $0) < ($1.count, $1) }
        var kinds = ([[]] + self).map { alternative in
            RouteRequest(
                host: host, path: "/",
                methods: Set(alternative.wanted(.method).map(\.text)).subtracting(["GET"]),
                others: Set(alternative.wanted(.other).map(\.text)))
        }
        // Where a rule names GET, a request that writes may take another way.
        if joined().contains(where: { $0.subject == .method && $0.text == "GET" }) {
            kinds.append(RouteRequest(host: host, path: "/", methods: ["POST"]))
        }
        return kinds.distinct.sorted { $0.conditions.lexicographicallyPrecedes($1.conditions) }.flatMap {
            kind in
            paths.map { RouteRequest(host: host, path: $0, methods: kind.methods, others: kind.others) }
        }
    }
}
