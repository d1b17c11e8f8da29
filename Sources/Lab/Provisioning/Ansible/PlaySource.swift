import Boundary
import Evidence
import Foundation
package import Machines

/// Where a play is defined, and whether it has matched a host, since Ansible succeeds even if it has not.
package struct PlaySource: Codable {
    let file: String
    let line: Int
    /// The files of its tasks, and the folders of its roles.
    let paths: [String]
    let hasHost: Bool

    /// The sources of the plays that `provision` has begun in this sandbox.
    package static func all(in sandbox: Sandbox) throws -> [PlaySource] {
        let list = list(of: sandbox)
        return try list.exists() ? JSONDecoder().decode([PlaySource].self, from: list.data()) : []
    }

    static func add(_ plays: [PlaySource], in sandbox: Sandbox) throws {
        try list(of: sandbox).replace(with: JSONEncoder().encode(all(in: sandbox) + plays))
    }

    private static func list(of sandbox: Sandbox) -> SharedPath { SharedPath(sandbox.log("play-sources")) }
}

extension [PlaySource] {
    /// Whether an edit of a file has not run, because it belongs to a play that has matched no host.
    ///
    /// - Parameter path: The file, relative to the profile's files.
    package func haveSkipped(
        editOf path: String, from old: @autoclosure () -> String, to new: @autoclosure () -> String
    ) -> Bool {
        let file = "\(AnsibleSetup.lab)/\(path)"
        let readers = filter { file.lies(in: $0.paths) }
        guard readers.contains(where: { !$0.hasHost }) else { return false }
        guard readers.contains(where: \.hasHost) else { return true }
        // A playbook may have plays with and without hosts, and two steps may run it with different inventories.
        let own = readers.filter { $0.file == file }
        let skippedLines = Set(own.map(\.line)).subtracting(own.filter(\.hasHost).map(\.line))
        let unedited = Self.plays(in: old()).map(\.text)
        return Self.plays(in: new()).contains { play in
            !skippedLines.isDisjoint(with: play.lines) && !unedited.contains(play.text)
        }
    }

    /// The items of a playbook's list, without comments and blank lines.
    private static func plays(in playbook: String) -> [(lines: [Int], text: [Substring])] {
        var plays: [(lines: [Int], text: [Substring])] = []
        var margin = Int.max
        for (number, line) in zip(
            1..., playbook.split(omittingEmptySubsequences: false, whereSeparator: \.isNewline))
        where line.wholeMatch(of: /\s*(#.*)?|---.*/) == nil {
            let indentation = line.prefix(while: \.isWhitespace).count
            if indentation <= margin {
                margin = indentation
                plays.append(([], []))
            }
            plays[plays.count - 1].lines.append(number)
            plays[plays.count - 1].text.append(line)
        }
        return plays
    }
}
