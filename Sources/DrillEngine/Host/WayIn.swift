import Boundary
import Foundation
import Machines

/// How a person gets into a sandbox that another process owns: the operator's side, as noted in its folder.
///
/// The owner notes it when people may come in. The lab is then being built, healthy (`drillctl up`), held after a
/// failure, or about to be broken for a person to recover (`drillctl break`).
public struct WayIn: Sendable, Codable {
    /// The sandbox's machines by name, each with its address.
    public let machines: [String: String]
    /// The provider that made them.
    public let provider: String?
    /// The host's argument list up to the operator's command: into the namespace, into his private root.
    private let door: [String]

    /// Lays out the operator's side of a lab and notes the way to it.
    ///
    /// - Throws: An error of the file system.
    public static func leave(to system: any SystemUnderTest) throws {
        let sandbox = system.sandbox
        let way = WayIn(
            machines: sandbox.plan.hosts, provider: sandbox.provider.name,
            door: sandbox.namespace.operatorCommand(try system.operatorRoot(isDrilled: false), []))
        try JSONEncoder().encode(way).write(to: URL(filePath: file(in: sandbox.folder)), options: .atomic)
    }

    /// The host's argument list for a command of the operator at a terminal of this kind (`TERM`).
    public func command(_ command: [String], terminal: String?) -> [String] {
        door + ["/usr/bin/env", "TERM=\(terminal ?? "dumb")"] + command
    }

    private static func file(in folder: String) -> String { "\(folder)/way-in.json" }
}

extension WayIn {
    /// The way into the sandbox of this folder; nil while there is none.
    public init?(folder: String) {
        guard let way = saved(WayIn.self, at: Self.file(in: folder)) else { return nil }
        self = way
    }
}
