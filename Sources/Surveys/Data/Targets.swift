/// The data that some faults name, or that some sections restore.
package struct Targets: Codable, Sendable {
    /// Absolute paths, by their machine; the empty name stands for any machine.
    package var paths: [String: Set<String>] = [:]
    /// The names of databases, and `redis` for such a server, in the same way.
    package var databases: [String: Set<String>] = [:]
    package var claims: Set<String> = []
    /// The machines that are destroyed as a whole.
    package var machines: Set<String> = []

    package init() {}

    package init(joining all: [Targets]) {
        for one in all {
            paths.merge(one.paths) { $0.union($1) }
            databases.merge(one.databases) { $0.union($1) }
            claims.formUnion(one.claims)
            machines.formUnion(one.machines)
        }
    }

    /// Adds the paths in some commands.
    ///
    /// A pattern stands for its folder, and a folder such as `/srv` for nothing.
    package mutating func addPaths(in script: String, on machine: String?) {
        for word in script.split(whereSeparator: { $0.isWhitespace || "'\"`;&|<>()=:,".contains($0) })
        where word.hasPrefix("/") {
            let names = word.split(separator: "/").prefix { !$0.contains(where: "*?[{$".contains) }
            if names.count > (names.first == "var" ? 2 : 1)
                || names.count == 1 && !Self.shared.contains(names[0])
            {
                paths[machine ?? "", default: []].insert("/" + names.joined(separator: "/"))
            }
        }
    }

    private static let shared: Set<Substring> = ["etc", "home", "media", "mnt", "opt", "srv", "usr", "var"]

    package func has(_ file: LabFile) -> Bool {
        machines.contains(file.machine) || file.claim.map(claims.contains) == true
            || [file.machine, ""].contains { paths[$0]?.contains(where: file.path.isAt) == true }
    }

    package func has(database name: String, on machine: String) -> Bool {
        [machine, ""].contains { databases[$0]?.contains(name) == true }
    }

    /// Whether it has a part by the name of its database or its server.
    func names(_ part: LabData.Part) -> Bool {
        part.server.map {
            has(database: part.database ?? $0.name.prefix { $0 != " " }.lowercased(), on: $0.place)
        } == true
    }

    /// Whether it has some or all of a part.
    package func touches(_ part: LabData.Part) -> Bool { names(part) || part.files.contains(where: has) }
}
