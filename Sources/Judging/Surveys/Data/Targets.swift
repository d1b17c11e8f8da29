/// A set of paths, databases, Kubernetes claims and machines, such as those that a fault destroys or a section restores.
package struct Targets: Codable, Sendable {
    /// The absolute paths, by their machines; the empty key means any machine.
    package var paths: [String: Set<String>] = [:]
    /// The names of the databases on each machine; the empty key means any machine.
    ///
    /// Redis has no named databases, so such a server is listed as `redis`.
    package var databases: [String: Set<String>] = [:]
    package var claims: Set<String> = []
    package var machines: Set<String> = []

    private static let anyMachine = ""

    package init() {}

    package init(joining all: [Targets]) {
        for targets in all {
            paths.merge(targets.paths) { existing, added in existing.union(added) }
            databases.merge(targets.databases) { existing, added in existing.union(added) }
            claims.formUnion(targets.claims)
            machines.formUnion(targets.machines)
        }
    }

    /// Adds the absolute paths that appear in a shell script.
    ///
    /// A pattern such as `/srv/album/*.jpg` adds its folder. A folder that many programs share, such as `/srv`, is
    /// not added.
    package mutating func addPaths(in script: String, on machine: String?) {
        let words = script.split { character in
            character.isWhitespace || "'\"`;&|<>()=:,".contains(character)
        }
        for word in words where word.hasPrefix("/") {
            let namesBeforePattern = word.split(separator: "/").prefix { name in
                !name.contains(where: "*?[{$".contains)
            }
            let path = "/" + namesBeforePattern.joined(separator: "/")
            if !SystemFolders.all.isShared(path) {
                paths[machine ?? Self.anyMachine, default: []].insert(path)
            }
        }
    }

    /// Whether a file is a target, or lies in a targeted folder, claim or machine.
    package func has(_ file: LabFile) -> Bool {
        if machines.contains(file.machine) { return true }
        if let claim = file.claim, claims.contains(claim) { return true }
        return [file.machine, Self.anyMachine].contains { machine in
            paths[machine, default: []].contains(where: file.path.isAt)
        }
    }

    package func has(database name: String, on machine: String) -> Bool {
        databases[machine, default: []].contains(name)
            || databases[Self.anyMachine, default: []].contains(name)
    }

    func names(_ part: LabData.Part) -> Bool {
        guard let server = part.server else { return false }
        // A server without named databases is listed by its program, such as "redis".
        let program = server.name.prefix { $0 != " " }.lowercased()
        return has(database: part.database ?? program, on: server.place)
    }

    /// Whether the targets include any of the data in `part`: its database, or at least one of its files.
    package func touches(_ part: LabData.Part) -> Bool { names(part) || part.files.contains(where: has) }
}
