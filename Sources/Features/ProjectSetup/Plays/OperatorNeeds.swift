import Provisioning

/// What plays need on the operator's side, besides ansible-core and what their repository declares.
struct OperatorNeeds {
    let collections: [String]
    /// Packages of PyPI.
    let libraries: [String]

    private static let ofFilters: [(names: [String], library: String, collection: String)] = [
        (["password_hash"], "passlib", ""), (["json_query"], "jmespath", "community.general"),
        (["ipaddr", "ipv4", "ipv6", "ipmath", "ipsubnet", "ipwrap", "nthhost"], "netaddr", "ansible.utils"),
    ]

    /// - Parameter declared: The text in which the repository names the collections that it needs.
    init(of tasks: [PlayTask], filters: [String], declared: String) {
        let used = Self.ofFilters.filter { $0.names.contains(where: filters.contains) }
        libraries = used.map(\.library)
        collections = Set(tasks.map(\.collection) + used.map(\.collection))
            .subtracting(["", "recovery_drills.guard"]).filter { !declared.contains($0) }.sorted()
    }
}
