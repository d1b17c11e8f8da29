/// The Ansible that a new profile asks for.
struct AnsibleChoice {
    /// The version of ansible-core; nil for the host's.
    private(set) var version: String?
    /// Why that one.
    private(set) var reason = "the host's"
    /// What else pip installs.
    private(set) var pip: [String] = []

    /// The newest release for each minor version of Python 3.
    ///
    /// It is a table because `init` contacts no host.
    private static let newest = [9: "2.15.13", 10: "2.17.14", 11: "2.19.15", 12: "2.21.6", 13: "2.22.0"]
    /// The last one that has `include`, and the last Python that runs it.
    private static let lastWithInclude = (version: "2.15.13", python: 11)

    init() {}

    /// Chooses for the tasks that will be run.
    ///
    /// - Parameter declared: The text in which the repository names the collections that it needs.
    init(for tasks: [PlayTask], readBy host: PlayReading, declared: String) {
        let python = host.python[1]
        if tasks.contains(where: { $0.shortModule == "include" }), python <= Self.lastWithInclude.python {
            (version, reason) = (
                Self.lastWithInclude.version, "the last one with `include`, which the plays use"
            )
        } else if let known = Self.newest.filter({ $0.key <= python }).max(by: <)?.value,
            Self.minor(of: known) > Self.minor(of: host.ansible)
        {
            (version, reason) = (known, "the newest that Python 3.\(python) runs")
        }
        // Plays that name no collections were written for the package `ansible`, which holds the common ones.
        let isUndeclared = tasks.contains { task in
            let collection = task.module.split(separator: ".").dropLast().joined(separator: ".")
            return !task.isAtHand && !collection.hasPrefix("ansible.builtin")
                && collection != "recovery_drills.guard"
                && !declared.contains(collection.isEmpty ? "collections:" : collection)
        }
        if isUndeclared { pip = ["ansible~=\(Self.minor(of: version ?? host.ansible) - 7).0"] }
    }

    private static func minor(of version: String) -> Int {
        version.split(separator: ".").dropFirst().first.flatMap { Int($0) } ?? 0
    }
}
