import EmbeddedPython
import Foundation

/// The user and group ids that the host lends this user for containers (subuid(5)).
package struct SubordinateIDs: Sendable, Equatable {
    /// How many user ids a machine needs, and as many group ids.
    package static let count = 65536
    /// The first id for root if `/etc/subuid` lists none; it is above the ids that `useradd` and systemd hand out.
    private static let firstOfRoot = 2_000_000_000

    /// The first user id on the host.
    package let firstUser: Int
    /// The first group id on the host.
    package let firstGroup: Int

    /// The subordinate ids of the user who runs this process.
    ///
    /// - Throws: `BoundaryError.hostLacks` if the user has too few.
    package static func current() throws -> SubordinateIDs {
        let user = NSUserName()
        let id = geteuid()
        let firsts = try ["/etc/subuid", "/etc/subgid"].map { file in
            if let first = first(in: HostFiles.text(file) ?? "", of: [user, "\(id)"]) { return first }
            if id == 0 { return firstOfRoot }
            throw BoundaryError.hostLacks(
                what: "\(file) gives \(user) no range of \(count) subordinate ids", remedy: setup)
        }
        return SubordinateIDs(firstUser: firsts[0], firstGroup: firsts[1])
    }

    /// The command that gives an ordinary user what containers need.
    package static let setup = "drillctl setup"

    /// The start of the first range in the table that is long enough, and belongs to a user by name or id.
    static func first(in table: String, of names: [String]) -> Int? {
        table.split(separator: "\n").lazy.compactMap { line -> Int? in
            let fields = line.split(separator: ":")
            guard fields.count == 3, names.contains(String(fields[0])), let length = Int(fields[2]),
                length >= count
            else { return nil }
            return Int(fields[1])
        }.first
    }

    /// The command prefix that makes this user root of a new user namespace, which maps these ids to 1 and up.
    package var asRoot: [String] {
        [WallProbe.python, "-IS", "-c", Self.launcher, "\(firstUser)", "\(firstGroup)", "\(Self.count)"]
    }

    private static let launcher = Python.Isolation.as_root
}
