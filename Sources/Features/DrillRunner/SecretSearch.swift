package import Evidence
package import Foundation
package import Machines
import Provisioning

/// Searches evidence for the secrets of some checkpoints, and checks that other users cannot read the secret stores.
package struct SecretSearch {
    /// The findings, by file and line; they never contain the secret itself.
    package let findings: [String]
    private let searched: String

    /// Gives the secrets in a secret store's folder, by name.
    package typealias Reader = (_ folder: String) throws -> [String: String]

    /// Searches files and folders for the secrets in the stores of some checkpoints.
    ///
    /// - Throws: `DrillError` if there is nothing to read.
    package init(in places: [URL], for checkpoints: [String], readBy read: Reader) throws {
        let secrets = try checkpoints.map(read)
        let scan = try Self.scan(for: secrets)
        let results = try places.map { try scan.findings(at: $0) }
        findings =
            try results.flatMap(\.1).map(\.description)
            + (checkpoints + Self.sandboxes()).flatMap { try SecretStore(folder: $0).problems() }
        let empty = zip(places, results).filter { $1.0 == 0 }.map(\.0.path)
        guard empty.isEmpty || !findings.isEmpty else {
            throw DrillError(
                "there is no file to search in \(empty.joined(separator: ", "))",
                next: "name a run's folder or files")
        }
        searched =
            "\(counted(results.reduce(0) { $0 + $1.0 }, "file", "files")) for "
            + "\(counted(Set(secrets.flatMap(\.values)).count, "known secret", "known secrets")) "
            + "and well-known forms of keys"
    }

    /// Each finding, and a line that sums up.
    package var text: String {
        (findings + ["searched \(searched): \(counted(findings.count, "finding", "findings"))"])
            .joined(separator: "\n")
    }

    /// A scan that finds the secrets of a cache's checkpoints, and any text that looks like a secret.
    package static func scan(knowing cache: Cache, readBy read: Reader) throws -> SecretScan {
        try scan(for: stores(in: cache).map(read))
    }

    private static func scan(for secrets: [[String: String]]) throws -> SecretScan {
        SecretScan(knowing: try secrets.reduce(Redactor.none) { try $0.adding($1) })
    }

    /// The secret stores of the checkpoints in a cache.
    ///
    /// - Throws: `DrillError` if there is none.
    package static func checkpoints(in cache: Cache) throws -> [String] {
        let stores = try stores(in: cache)
        guard !stores.isEmpty else {
            throw DrillError(
                "there is no checkpoint in \(cache.root), so there are no known secrets to search for",
                next: "drillctl checkpoint")
        }
        return stores
    }

    private static func stores(in cache: Cache) throws -> [String] {
        try cache.list().filter { $0.kind == "checkpoint" && [.ready, .inUse].contains($0.state) }
            .map { "\($0.path)/safe" }
    }

    /// The secret stores of all sandboxes, those of dead runs included: the sandbox's own and the operator's.
    private static func sandboxes() throws -> [String] {
        let runs = try RunFolders.open()
        return runs.sandboxes.flatMap { id in
            ["safe", "operator-safe"].map { "\(runs.folder(of: id))/\($0)" }
        }
    }
}
