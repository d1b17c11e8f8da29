package import Subprocess

/// The environment of every command: made from nothing, never inherited.
///
/// Inherited variables (KUBECONFIG, VAULT_ADDR, SSH_AUTH_SOCK, PG*, proxies) could lead a command to prod. So it gets
/// only the five variables below and those that the caller states.
package enum CleanEnvironment {
    /// The variables that every command gets.
    package static let base = [
        "PATH": "/tools:/usr/local/sbin:/usr/local/bin:/usr/sbin:/usr/bin:/sbin:/bin",
        "HOME": "/tmp",
        "LANG": "C.UTF-8",
        "TERM": "dumb",
        "TZ": "UTC",
    ]

    /// The variables of a command that runs as root in a machine, whatever its provider.
    package static let inMachine = values([
        "HOME": "/root", "PATH": "/usr/local/sbin:/usr/local/bin:/usr/sbin:/usr/bin:/sbin:/bin",
    ])

    /// The variables of ``base``, extended and overridden by `extra`.
    package static func values(_ extra: [String: String] = [:]) -> [String: String] {
        base.merging(extra) { $1 }
    }

    /// The environment for starting a process with exactly these variables.
    package static func exactly(_ values: [String: String], _ wall: Wall) -> Environment {
        let made = values.map { (Environment.Key(stringLiteral: $0.key), $0.value) }
        return wall.has(.environment)
            ? .custom(Dictionary(uniqueKeysWithValues: made))
            : .inherit.updating(Dictionary(uniqueKeysWithValues: made.map { ($0.0, Optional($0.1)) }))
    }
}
