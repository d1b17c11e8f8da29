import Provisioning

/// The Ansible that a new profile asks for.
struct AnsibleChoice {
    /// The version of ansible-core; nil for the host's.
    private(set) var version: String?
    /// Why this version was chosen.
    private(set) var reason = "the host's"
    /// What else pip installs.
    private(set) var pip: [String] = []

    /// For each minor version of Python 3, the newest ansible-core and the matching version of the package `ansible`.
    ///
    /// This is a fixed table because `init` contacts no host. It ends at Debian 12's Python, because all hosts of a project
    /// must be able to install the version that its manifest names.
    private static let newest = [
        (python: 9, core: "2.15.13", package: 8), (python: 10, core: "2.17.14", package: 10),
        (python: 11, core: "2.19.15", package: 12),
    ]

    init() {}

    /// Chooses for the tasks that will be run, on a host with this minor version of Python 3.
    init(for tasks: [PlayTask], needs: OperatorNeeds, python: Int) {
        var release = Self.newest.last { $0.python <= python } ?? Self.newest[0]
        reason = "the newest that Python 3.\(release.python) runs"
        if tasks.contains(where: { $0.shortModule == "include" }), python <= 11 {
            release = Self.newest[0]
            reason = "the last one with `include`, which the plays use"
        }
        version = release.core
        // Plays that do not name their collections were written for the package `ansible`, which has the common ones.
        pip = (needs.collections.isEmpty ? [] : ["ansible~=\(release.package).0"]) + needs.libraries
    }
}
