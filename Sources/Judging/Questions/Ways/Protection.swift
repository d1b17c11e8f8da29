/// Something that may stop a request.
///
/// A real one counts by what it does, so it may get another name.
enum Guard: Hashable, CustomStringConvertible {
    case login, addressList
    /// These have stand-ins, so only their names are known.
    case middleware(String)
    case tlsOptions(String)

    var description: String {
        switch self {
        case .login: "a login"
        case .addressList: "a list of allowed addresses"
        case .middleware(let name): "middleware \(name)"
        case .tlsOptions(let name): "TLS options \(name)"
        }
    }
}

/// What a request has to pass.
struct Protection {
    /// All but the lists of addresses.
    var guards: Set<Guard>
    var clients: AddressList

    var isOpen: Bool { guards.isEmpty && !clients.isSelective }

    /// What a request has to pass if it must pass both.
    func and(_ other: Protection) -> Protection {
        Protection(guards: guards.union(other.guards), clients: clients.intersection(other.clients))
    }

    /// The same if it may choose, since a stranger takes the easier way.
    func or(_ other: Protection) -> Protection {
        Protection(guards: guards.intersection(other.guards), clients: clients.union(other.clients))
    }

    /// The guards that a way lacks.
    ///
    /// A real guard may take the place of the stand-in with its name.
    func lost(on way: Way) -> [Guard] {
        let own = way.protection
        let real = way.filters.filter { $0.kind == .login || $0.clients?.isSelective == true }
        let lost = guards.subtracting(own.guards).subtracting(real.compactMap(\.name).map(Guard.middleware))
        let hasLostList = clients.isSelective && own.clients == .everyone
        return lost.sorted { $0.description < $1.description } + (hasLostList ? [.addressList] : [])
    }

    /// The guards that only a way has, besides a real one that has taken the place of its stand-in.
    func gained(on way: Way) -> Set<Guard> {
        var others = way
        others.filters.removeAll { $0.name.map { guards.contains(.middleware($0)) } == true }
        let own = others.protection
        let hasNewList = !clients.isSelective && own.clients.isSelective
        return own.guards.subtracting(guards).union(hasNewList ? [.addressList] : [])
    }
}

extension Protection {
    /// Without any way, nothing is guarded.
    init(onAnyOf ways: [Way]) {
        let all = ways.map(\.protection)
        self = all.dropFirst().reduce(all.first ?? Protection(guards: [], clients: .everyone)) { $0.or($1) }
    }
}

extension Way {
    var protection: Protection {
        let guards = filters.compactMap { filter -> Guard? in
            switch filter.kind {
            case .login: .login
            case .standIn: filter.name.map(Guard.middleware)
            case .tlsStandIn: filter.name.map(Guard.tlsOptions)
            case .addressList: nil
            }
        }
        let clients = filters.compactMap(\.clients).reduce(AddressList.everyone) { $0.intersection($1) }
        return Protection(guards: Set(guards), clients: clients)
    }
}

extension Way.Filter {
    fileprivate var clients: AddressList? { allows.map(AddressList.init) }
}
