/// The ways into one cluster, as `Sources/Python/questions/ways_in.py` reads them.
///
/// No status shows all of this: a stand-in lets every request pass, a list of addresses may trust the lab's network,
/// and another app may answer with 200 too.
struct ClusterWays: Codable, Sendable {
    var routes: [Route] = []
    /// The ways that read no request, and so lead each one to the same app.
    var ports: [Way] = []
    /// The images of each workload, without their tags.
    var images: [String: [String]] = [:]
}

/// Where a route or a port leads, and what may stop a client there.
struct Way: Codable, Sendable, Equatable {
    /// One name of an app: a service of Traefik, or a Service or a workload with the port of its pods.
    struct Target: Codable, Sendable, Hashable {
        let name: String
        let port: Int?
    }

    struct Filter: Codable, Sendable, Equatable {
        enum Kind: String, Codable, Sendable {
            case login, addressList
            /// The stand-in for a middleware, or for TLS options, that only production has.
            case standIn, tlsStandIn
        }

        let kind: Kind
        /// The name of a route's middleware, or of its TLS options.
        let name: String?
        /// The entries of a list of addresses.
        let allows: [String]?
    }

    let name: String
    var app: Set<Target>
    /// Those that answer, as `NAMESPACE/NAME`; empty if it leads to no pod.
    var workloads: [String]
    var filters: [Filter]

    func sharesApp(with other: Way) -> Bool { !app.isDisjoint(with: other.app) }

    func hasOtherWorkload(than other: Way) -> Bool {
        !workloads.isEmpty && !other.workloads.isEmpty && !workloads.contains(where: other.workloads.contains)
    }
}

/// A router of Traefik at one of its entry points.
struct Route: Codable, Sendable, Equatable {
    struct Entrance: Hashable, Comparable {
        let scheme: String
        let port: Int

        static func < (one: Self, other: Self) -> Bool { (one.scheme, one.port) < (other.scheme, other.port) }
    }

    struct Redirect: Codable, Sendable, Equatable {
        /// A regular expression for the URL.
        let pattern: String
        /// It may name groups, as in `$1` or `${host}`.
        let replacement: String
    }

    var way: Way
    let scheme: String
    let port: Int
    let rule: RouteRule
    /// That of each parent router, and then its own.
    let priority: [Int]
    let redirects: [Redirect]

    var entrance: Entrance { Entrance(scheme: scheme, port: port) }

    func url(of request: RouteRequest) -> String {
        let isUsual = port == (scheme == "https" ? 443 : 80)
        return "\(scheme)://\(request.host)\(isUsual ? "" : ":\(port)")\(request.path)"
    }

    /// Such as `https://shop.test/orders with method POST`.
    func title(of request: RouteRequest) -> String {
        ([url(of: request)] + request.conditions).joined(separator: " with ")
    }
}
