import Foundation
import Provisioning

/// The folder with one replica's files, which is read through its machine's provider and not through Longhorn.
struct ReplicaFolder: Hashable, CustomStringConvertible {
    /// The name of its Kubernetes node.
    let node: String
    let path: String

    init(node: String, disk: String, name: String) {
        self.node = node
        path = "\(disk.hasSuffix("/") ? disk : disk + "/")replicas/\(name)"
    }

    var description: String { "\(node):\(path)" }

    func machine(in testbed: Testbed) throws -> String { try testbed.machine(ofNode: node) }

    /// The folders on a node's disk that hold a replica of a volume, whether or not an object names them.
    static func find(volume: String, node: String, disk: String, in testbed: Testbed) async throws -> [Self] {
        let parent = Self(node: node, disk: disk, name: "")
        // Longhorn appends eight random hexadecimal digits to the volume's name.
        let script = #"""
            for meta in "$0$1"-\#(String(repeating: "[0-9a-f]", count: 8))/volume.meta; do
                [ ! -s "$meta" ] || basename "${meta%/*}"
            done
            """#
        return try await testbed.output(
            of: ["sh", "-c", script, parent.path, volume], on: parent.machine(in: testbed)
        ).split(separator: "\n").map { Self(node: node, disk: disk, name: String($0)) }
    }

    func holdsReplica(in testbed: Testbed) async throws -> Bool {
        try await testbed.run(["test", "-s", "\(path)/volume.meta"], on: machine(in: testbed)).exit == 0
    }

    /// The digest of the volume's content at each of these snapshots, except those whose images are missing here.
    func digests(of snapshots: [String], in testbed: Testbed) async throws -> [String: String] {
        let words = try await run(ReplicaChain.digest(snapshots, in: path), in: testbed)
        guard words.count == snapshots.count else { throw NotYet("\(self) could not be read") }
        return Dictionary(uniqueKeysWithValues: zip(snapshots, words).filter { $1 != ReplicaChain.missing })
    }

    /// Flips bytes in the newest of these snapshots that the volume still reads from.
    func corrupt(oneOf snapshots: [String], in testbed: Testbed) async throws -> (block: String, time: Date) {
        let words = try await run(ReplicaChain.corrupt(oneOf: snapshots, in: path), in: testbed)
        guard words.count == 2, let seconds = Double(words[1]) else {
            throw NotYet("\(self) could not be damaged")
        }
        return (words[0], Date(timeIntervalSince1970: seconds))
    }

    /// The names of the images here that contain any of this damage.
    func images(with damage: [InjectedDamage], in testbed: Testbed) async throws -> [String] {
        try await damage.isEmpty ? [] : run(ReplicaChain.find(damage.map(\.block), in: path), in: testbed)
    }

    private func run(_ command: [String], in testbed: Testbed) async throws -> [String] {
        try await testbed.output(of: command, on: machine(in: testbed), timeout: .seconds(300))
            .split(whereSeparator: \.isWhitespace).map(String.init)
    }
}
