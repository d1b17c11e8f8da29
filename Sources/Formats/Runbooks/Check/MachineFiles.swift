/// What each machine of a built lab has: its programs, its units, and the top of its file system.
package struct MachineFiles: Sendable {
    /// How many levels of the file system are listed.
    package static let depth = 3
    /// The folders whose entries are listed, however deep they are.
    package static let programFolders = ["/usr/local/sbin", "/usr/local/bin", "/usr/sbin", "/usr/bin"]
    package static let unitFolders = ["/etc/systemd/system", "/usr/lib/systemd/system"]
    /// The top folders that are not listed: the kernel's, those that a boot empties, and the packages' own.
    package static let unlisted = ["/proc", "/sys", "/dev", "/run", "/tmp", "/usr", "/bin", "/sbin", "/lib"]

    private let paths: [String: Set<String>]

    /// Takes the absolute paths of each machine, by its name.
    package init(_ paths: [String: Set<String>]) { self.paths = paths }

    func machines(withProgram name: String) -> [String] {
        machines(withAnyOf: Self.programFolders.map { "\($0)/\(name)" })
    }

    func machines(withUnit name: String) -> [String] {
        machines(withAnyOf: Self.unitFolders.flatMap { ["\($0)/\(name)", "\($0)/\(name).service"] })
    }

    /// The machines that have a path, compared only as deep as paths are listed; nil if the list cannot tell.
    ///
    /// The last name of a long path is not compared, since a backup's file is created after the lab is built.
    func machines(withPath path: String) -> [String]? {
        let names = path.split(separator: "/").prefix { !$0.contains { "*?[{$\u{1}".contains($0) } }
        guard let top = names.first, !Self.unlisted.contains("/\(top)") else { return nil }
        func having(_ count: Int) -> [String] {
            machines(withAnyOf: [names.prefix(count).map { "/\($0)" }.joined()])
        }
        let exact = having(Self.depth)
        return exact.isEmpty && names.count == Self.depth ? having(Self.depth - 1) : exact
    }

    private func machines(withAnyOf wanted: [String]) -> [String] {
        paths.filter { !$0.value.isDisjoint(with: wanted) }.keys.sorted()
    }
}
