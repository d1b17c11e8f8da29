import Basics

/// One way into a cluster that differs from the base.
struct WayChange {
    enum Subject {
        /// The title of the plainest request that shows it.
        case route(String)
        case port(String)

        func answer(on place: String, outcome: Answer.Outcome = .works) -> Answer {
            switch self {
            case .route(let title):
                Answer(kind: .route, place: place, name: "route \(title)", outcome: outcome)
            case .port(let name): Answer(kind: .route, place: place, name: name, outcome: outcome)
            }
        }
    }

    enum Kind: Hashable {
        /// Routes to these workloads have the same priority.
        case equalRoutes([String])
        case otherApp(before: [String], now: [String])
        case lostGuards(Set<Guard>)
        /// A list of addresses has these new entries.
        case moreClients([Network], areStrangers: Bool)
        case newGuards(Set<Guard>)
        /// A list of addresses no longer has all of these entries.
        case fewerClients([Network])
        /// No route takes a request any more, although others for the same URL still reach the app.
        case unrouted
        /// A port serves a page without the guards that it has on its routes.
        case unguardedPage(String, without: [Guard])
    }

    let subject: Subject
    let kind: Kind
}

/// How the ways into a cluster differ from those into its base.
struct WayComparison {
    /// How a request fares on a route.
    ///
    /// The plainest request stands for all that fare the same.
    private struct Course: Hashable {
        let route: String
        let port: Int
        let host: String
        /// Its guards in the base.
        var guards: Set<Guard> = []
        let changes: [WayChange.Kind]
    }

    private let base: Routing
    private let now: Routing

    init(of ways: ClusterWays, with earlier: ClusterWays) {
        let patterns = Patterns()
        base = Routing(earlier, after: earlier, patterns: patterns)
        now = Routing(ways, after: earlier, patterns: patterns)
    }

    /// An answer for each route of a lab that has a guard to lose.
    static func guardedRoutes(of ways: ClusterWays, on place: String) -> [Answer] {
        WayComparison(of: ways, with: ways).courses.map {
            WayChange.Subject.route($0.title).answer(on: place)
        }
    }

    var changes: [WayChange] {
        courses.flatMap { title, course in course.changes.map { WayChange(subject: .route(title), kind: $0) }
        }
            + now.ports.compactMap(change(of:)) + now.ports.flatMap(refusals(at:))
    }

    /// Those of the requests that had a guard, that go to another app, or that may now be refused.
    private var courses: [(title: String, course: Course)] {
        var known: Set<Course> = []
        return requests.flatMap { request, taking in
            let all =
                [course(of: request, among: taking)] + taking.map { course(of: request, on: $0) }
                + taking.map { refusal(of: request, on: $0) }
            let titled = all.compactMap(\.self).map { (title: taking[0].title(of: request), course: $0) }
            return (titled + unrouted(besides: request, on: taking[0])).filter {
                known.insert($0.course).inserted
            }
        }
    }

    /// Requests that tell all routes apart, the plainest first, each with the routes that take it now.
    private var requests: [(request: RouteRequest, taking: [Route])] {
        base.hosts.union(now.hosts).sorted().flatMap { host in
            let present = now.routes(of: host)
            let toSameApps = base.routes.filter { old in present.contains { $0.way.sharesApp(with: old.way) }
            }
            let rules: RouteRule = (present + base.routes(of: host) + toSameApps).flatMap(\.rule)
            let entrances = present.map(\.entrance).distinct.sorted()
            return rules.requests(to: host).flatMap { request in
                entrances.map { (request: request, taking: now.routes(taking: request, at: $0)) }
                    .filter { !$0.taking.isEmpty }
            }
        }
    }

    /// Nil if the request has kept its app.
    private func course(of request: RouteRequest, among taking: [Route]) -> Course? {
        func names(_ ways: [Way]) -> [String] { ways.compactMap(\.workloads.first).distinct.sorted() }
        let present = taking.map(\.way)
        let earlier = base.routes(taking: request, at: taking[0].entrance).map(\.way)
        let newcomers = present.filter { earlier.allSatisfy($0.hasOtherWorkload) }
        let change: WayChange.Kind
        if newcomers.contains(where: { present.contains(where: $0.hasOtherWorkload) }) {
            change = .equalRoutes(names(present))
        } else {
            // A route for any host has taken a new host's requests too, and was not meant to keep them.
            guard !newcomers.isEmpty, !earlier.isEmpty, base.hosts.contains(request.host) else { return nil }
            change = .otherApp(before: names(earlier), now: names(newcomers))
        }
        return Course(route: present[0].name, port: taking[0].port, host: request.host, changes: [change])
    }

    /// Nil if nothing has guarded the request.
    private func course(of request: RouteRequest, on route: Route) -> Course? {
        let had = base.protection(of: request, on: route.way, at: route.entrance)
        guard !had.isOpen else { return nil }
        let lost = Set(had.lost(on: route.way))
        let clients = route.way.protection.clients
        let new = lost.contains(.addressList) ? [] : clients.entries(beyond: had.clients)
        var changes: [WayChange.Kind] = []
        if !new.isEmpty {
            changes.append(.moreClients(new, areStrangers: clients.admitsStrangers(beyond: had.clients)))
        }
        if !lost.isEmpty { changes.append(.lostGuards(lost)) }
        return Course(
            route: route.way.name, port: route.port, host: request.host,
            guards: had.guards.union(had.clients.isSelective ? [.addressList] : []), changes: changes)
    }

    /// Nil if each client whose request has reached this app still does.
    private func refusal(of request: RouteRequest, on route: Route) -> Course? {
        let earlier = base.routes(taking: request, at: route.entrance).map(\.way)
        let changes = refusals(on: route.way, unlike: earlier)
        guard !changes.isEmpty else { return nil }
        return Course(route: route.way.name, port: route.port, host: request.host, changes: changes)
    }

    private func refusals(at port: Way) -> [WayChange] {
        refusals(on: port, unlike: base.ports.filter { $0.name == port.name })
            .map { WayChange(subject: .port(port.name), kind: $0) }
    }

    private func refusals(on way: Way, unlike earlier: [Way]) -> [WayChange.Kind] {
        // Traefik may have chosen any of equal routes, so a client had to be ready for each.
        let all = earlier.filter(way.sharesApp).map(\.protection)
        guard let first = all.first else { return [] }
        let had = all.dropFirst().reduce(first) { $0.and($1) }
        let gained = had.gained(on: way)
        let shutOut = had.clients.isSelective ? had.clients.entries(beyond: way.protection.clients) : []
        return (gained.isEmpty ? [] : [.newGuards(gained)])
            + (shutOut.isEmpty ? [] : [.fewerClients(shutOut)])
    }

    /// The requests for the same URL that have reached this app, and that no route takes now, as after a new `ClientIP`.
    private func unrouted(besides request: RouteRequest, on route: Route) -> [(title: String, course: Course)]
    {
        let plain = RouteRequest(host: request.host, path: request.path)
        let writing = RouteRequest(host: request.host, path: request.path, methods: ["POST"])
        return [plain, writing].compactMap { other in
            guard now.routes(taking: other, at: route.entrance).isEmpty,
                let old = base.routes(taking: other, at: route.entrance).first,
                old.way.sharesApp(with: route.way)
            else { return nil }
            let course = Course(route: old.way.name, port: old.port, host: other.host, changes: [.unrouted])
            return (old.title(of: other), course)
        }
    }

    /// A port has no paths, so it serves each page of its app.
    ///
    /// What the base's ports have served, it may serve too.
    private func change(of port: Way) -> WayChange? {
        let old = base.ports.filter(port.sharesApp)
        for (title, onRoutes) in base.pages(behind: port) + now.pages(behind: port) {
            let had = old.isEmpty ? onRoutes : onRoutes.or(Protection(onAnyOf: old))
            var lost = had.lost(on: port)
            if lost.isEmpty, port.protection.clients.admitsStrangers(beyond: had.clients) {
                lost = [.addressList]
            }
            if !lost.isEmpty {
                return WayChange(subject: .port(port.name), kind: .unguardedPage(title, without: lost))
            }
        }
        return nil
    }
}
