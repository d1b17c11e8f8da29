import Boundary
import Foundation
import Machines

/// The details needed to enter a sandbox from another process.
///
/// The owner writes them into the sandbox's folder as soon as people may enter. That is during a build, after
/// `drillctl up` or `drillctl break`, and when the lab is kept after a failure.
package struct WayIn: Sendable, Codable {
    /// The sandbox's machines by name, each with its address.
    package let machines: [String: String]
    /// The name of the provider that created the machines.
    package let provider: String?
    /// The start of a command line that runs a program on the operator's side of the sandbox.
    private let door: [String]

    /// Leaves a way into a lab, by writing the file `way-in.json` into the sandbox's folder.
    ///
    /// Another process can read that file to run commands on the operator's side, which this function also sets up.
    ///
    /// - Throws: An error of the file system.
    package static func leave(to system: any RunningLab) throws {
        let sandbox = system.sandbox
        // Unlike a drill, the person who enters may see uncommitted files.
        let operatorSide = try system.operatorRoot(isDrilled: false)
        let commandPrefix = sandbox.namespace.operatorCommand(operatorSide, [])
        let way = WayIn(machines: sandbox.plan.hosts, provider: sandbox.provider.name, door: commandPrefix)
        try JSONEncoder().encode(way).write(to: URL(filePath: file(in: sandbox.folder)), options: .atomic)
    }

    /// Returns the command line that runs `command` on the operator's side, with `terminal` as the value of
    /// `TERM`.
    package func command(_ command: [String], terminal: String?) -> [String] {
        door + ["/usr/bin/env", "TERM=\(terminal ?? "dumb")"] + command
    }

    private static func file(in folder: String) -> String { "\(folder)/way-in.json" }
}

extension WayIn {
    /// Reads the file that says how to enter the sandbox in `folder`; returns nil if that file is not written yet.
    package init?(folder: String) {
        guard let way = saved(WayIn.self, at: Self.file(in: folder)) else { return nil }
        self = way
    }
}
