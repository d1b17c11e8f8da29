import Boundary
import Foundation
package import Machines

/// The paths that tasks have installed on a lab's machines; such files count as settings and not as data, in any folder.
package struct InstalledFiles {
    /// The list's file name in the secret store, which is the only folder that every checkpoint keeps as plain files.
    static let fileName = ".installed-files"
    /// A tolerance in seconds, because a file system's clock is coarser than Ansible's.
    private static let slack = 0.05

    private let ofCheckpoint: SharedPath, ofSandbox: SharedPath

    package init(in sandbox: Sandbox) {
        ofCheckpoint = SharedPath("\(sandbox.safe)/\(Self.fileName)")
        ofSandbox = SharedPath(sandbox.log("installed-files"))
    }

    /// The paths that were installed when the lab was built.
    package func atBuild() throws -> Set<String> { try Self.read(ofCheckpoint) }

    /// The paths that were installed by plays in this sandbox.
    package func sinceRestore() throws -> Set<String> { try Self.read(ofSandbox) }

    /// Adds what a playbook has installed.
    ///
    /// A folder may also have data, so of its files only those count that were made while the task ran.
    func add(_ installs: [PlaybookResults.Install], in testbed: Testbed) async throws {
        guard let first = installs.map(\.began).min() else { return }
        let byPath = Dictionary(grouping: installs, by: \.path)
        let script =
            #"find -H -files0-from - -xdev -mindepth 1 -type f -newerct "@$0" -exec stat --printf '%.3W %n\0' {} +"#
        let input = byPath.keys.joined(separator: "\0")
        // Ignore failures: a path may exist only on another machine, and a play may have switched a machine off.
        let listings = try await testbed.sandbox.askEveryMachine { machine in
            (try? await testbed.run(
                ["sh", "-c", script, "\(Int(first) - 1)"], on: machine.name, input: input,
                timeout: .seconds(120)))?.stdout ?? ""
        }
        var paths = try sinceRestore().union(byPath.keys)
        for line in listings.values.flatMap({ $0.split(separator: "\0") }) {
            let words = line.split(separator: " ", maxSplits: 1).map(String.init)
            guard words.count == 2, let born = Double(words[0]) else { continue }
            let tasks = words[1].parent.upwards.flatMap { byPath["/\($0)"] ?? [] }
            if tasks.contains(where: { $0.began - Self.slack <= born && born <= $0.ended }) {
                paths.insert(words[1])
            }
        }
        try ofSandbox.replace(with: JSONEncoder().encode(paths.sorted()))
    }

    /// Saves all paths in the secret store, so that the checkpoint has them.
    package func keep() throws {
        let all = try atBuild().union(sinceRestore())
        if !all.isEmpty { try ofCheckpoint.replace(with: JSONEncoder().encode(all.sorted())) }
    }

    private static func read(_ file: SharedPath) throws -> Set<String> {
        try file.exists() ? JSONDecoder().decode(Set<String>.self, from: file.data()) : []
    }
}
