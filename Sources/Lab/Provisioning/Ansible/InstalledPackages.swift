import Basics
import Foundation

/// The packages that tasks install with apt.
package struct InstalledPackages {
    /// Their names, sorted and without versions.
    package let names: [String]
    /// The entries that are known only at run time or are not valid package names, each with its task's place.
    package let unresolved: [String]
    /// The places of the tasks that add a source of packages besides Debian.
    package let otherSources: [String]
    /// Python libraries that modules import on a machine but that no task installs, so production must already have them.
    package let presumed: [String]
    /// Whether a task adds the source that has MySQL's own packages.
    package let hasSourceOfMySQL: Bool

    /// The Debian package of the library that modules need, by the prefix of the modules' names.
    private static let libraries = [
        "openssl_": "python3-cryptography", "x509_": "python3-cryptography",
        "postgresql_": "python3-psycopg2",
        "mysql_": "python3-pymysql", "docker_": "python3-requests", "htpasswd": "python3-passlib",
        "deb822_repository": "python3-debian", "expect": "python3-pexpect", "xml": "python3-lxml",
    ]

    package init(by all: [PlayTask]) {
        let tasks = all.filter(\.runs)
        var names = Set<String>()
        var unresolved = [String]()
        for task in tasks {
            for written in Self.written(in: task) {
                if let name = written.wholeMatch(of: /([a-z0-9][a-z0-9+.-]+)(?:(?:[<>]?=|[:\/]).*)?/)?.1 {
                    names.insert(String(name))
                } else if written != "*", !written.isEmpty {
                    unresolved.append(
                        "\(task.place): \(written.split(whereSeparator: \.isWhitespace).joined(separator: " "))"
                    )
                }
            }
        }
        self.names = names.sorted()
        self.unresolved = unresolved.distinct
        let imported = Self.libraries.filter { prefix, _ in
            tasks.contains { $0.shortModule.hasPrefix(prefix) }
        }
        presumed = Set(imported.values).subtracting(names).sorted()
        hasSourceOfMySQL = tasks.contains { $0.text.contains(".mysql.com") }
        otherSources = tasks.filter(\.addsPackageSource).map(\.place).distinct
    }

    private static func written(in task: PlayTask) -> [String] {
        switch task.shortModule {
        case "apt", "package":
            let states = task["state"]
            guard states.isEmpty || states.contains(where: { !["absent", "removed"].contains($0) }) else {
                return []
            }
            return task["name", "pkg", "package"].flatMap {
                $0.contains("{")
                    ? [$0] : $0.split(separator: ",").map { $0.trimmingCharacters(in: .whitespaces) }
            }
        case "command", "shell", "raw":
            return task["_", "cmd"].flatMap {
                $0.matches(of: /\bapt(?:-get)?(?: +-\S+)* +install +([^;|&>)\n]+)/)
            }
            .flatMap { match in
                let words = match.1.split(separator: " ").filter { !$0.hasPrefix("-") }.map(String.init)
                return match.1.contains("{") ? [String(match.1)] : words
            }
        default:
            return []
        }
    }
}

extension PlayTask {
    /// Whether it tells apt of a source of packages.
    package var addsPackageSource: Bool {
        !self["state"].contains("absent")
            && (["apt_repository", "deb822_repository"].contains(shortModule)
                || self["dest", "_", "cmd"].contains { $0.contains("sources.list.d/") })
    }
}
