import Basics

/// Works out which routes of one cluster take a request, as Traefik would, and what guards that request.
final class Routing {
    let routes: [Route]
    let ports: [Way]
    let hosts: Set<String>
    private let patterns: Patterns
    private var routesByHost: [String: [Route]] = [:]

    /// - Parameter base: A new workload also counts under the name of each that is gone and had one of its images.
    init(_ ways: ClusterWays, after base: ClusterWays, patterns: Patterns) {
        let gone = base.images.filter { ways.images[$0.key] == nil }.sorted { $0.key < $1.key }
        func withOldNames(_ way: Way) -> Way {
            var renamed = way
            for name in way.workloads where base.images[name] == nil {
                for (old, images) in gone
                where images.contains(where: ways.images[name, default: []].contains) {
                    renamed.workloads.append(old)
                    renamed.app.formUnion(
                        way.app.filter { $0.name == name }.map { .init(name: old, port: $0.port) })
                }
            }
            return renamed
        }
        routes = ways.routes.map { route in
            var route = route
            route.way = withOldNames(route.way)
            return route
        }
        // The routes may have kept their names for an app that has moved to another port of its pods.
        ports = ways.ports.map { port in
            var joined = port
            joined.app.formUnion(ways.routes.map(\.way).filter(port.sharesApp).flatMap(\.app))
            return withOldNames(joined)
        }
        hosts = Set(routes.flatMap(\.rule.frontPages).map(\.host))
        self.patterns = patterns
    }

    func routes(of host: String) -> [Route] {
        let found = routesByHost[host] ?? routes.filter { $0.rule.serves(host, by: patterns) }
        routesByHost[host] = found
        return found
    }

    /// The routes that lead a request to an app.
    ///
    /// There are several only if they have the same priority.
    func routes(taking request: RouteRequest, at entrance: Route.Entrance) -> [Route] {
        let matching = routes(of: request.host).filter {
            $0.entrance == entrance && $0.rule.matches(request, by: patterns)
        }
        let highest = matching.map(\.priority).max { $0.lexicographicallyPrecedes($1) }
        return matching.filter { $0.priority == highest && !sendsAway(request, on: $0) }
    }

    /// What guards a request for the app of `way`: at its entrance, and on the other routes to the same app.
    ///
    /// - Parameter entrance: Nil for a port.
    func protection(of request: RouteRequest, on way: Way, at entrance: Route.Entrance?) -> Protection {
        let same = entrance.map { routes(taking: request, at: $0).map(\.way) } ?? []
        if same.contains(where: way.sharesApp) { return Protection(onAnyOf: same) }
        var withPath: [Way] = []
        var withAnyPath: [Way] = []
        for route in routes where route.way.sharesApp(with: way) {
            for host in route.rule.frontPages.map(\.host).distinct {
                var there = request
                there.host = host
                if takes(there, on: route) { withPath.append(route.way) }
                if !sendsAway(there, on: route) { withAnyPath.append(route.way) }
            }
        }
        return Protection(onAnyOf: same).and(Protection(onAnyOf: withPath.isEmpty ? withAnyPath : withPath))
    }

    /// The pages of the app that a port leads to, each with what guards it on the routes.
    func pages(behind port: Way) -> [(title: String, protection: Protection)] {
        routes.filter { $0.way.sharesApp(with: port) }.flatMap { route in
            route.rule.frontPages.prefix(1).flatMap { route.rule.requests(to: $0.host) }
                .filter { takes($0, on: route) }
                .map { (route.title(of: $0), protection(of: $0, on: port, at: nil)) }
        }
    }

    private func takes(_ request: RouteRequest, on route: Route) -> Bool {
        routes(taking: request, at: route.entrance).contains(route)
    }

    private func sendsAway(_ request: RouteRequest, on route: Route) -> Bool {
        route.redirects.contains { patterns.applies($0, to: route.url(of: request)) }
    }
}
