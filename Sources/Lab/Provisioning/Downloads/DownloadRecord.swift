import Boundary
package import Evidence
import Foundation
package import Machines

/// The content of `downloads.json`: the downloads that were made or refused while a lab was provisioned.
///
/// It has hosts and ports only, because any other part of a URL can hold a secret.
package struct DownloadRecord: Codable, Sendable, Equatable {
    /// A summary of all requests that went to the same host and port, and had the same outcome.
    package struct Entry: Codable, Sendable, Equatable {
        package let host: String
        package let port: Int
        /// How the requests ended: `fetched`, `failed` or `refused`.
        package let outcome: String
        /// The rule that refused the requests; nil if they were not refused.
        package let rule: String?
        /// The number of requests; a whole HTTPS connection counts as one request.
        package var requests = 0
        /// The number of bytes that the sandbox received from ``host``, including headers.
        package var bytes = 0

        package init(host: String, port: Int, outcome: String, rule: String?) {
            self.host = host
            self.port = port
            self.outcome = outcome
            self.rule = rule
        }

        fileprivate func canMerge(with other: Entry) -> Bool {
            host == other.host && port == other.port && outcome == other.outcome
                && (rule ?? "") == (other.rule ?? "")
        }
    }

    private static let fileName = "downloads.json"

    private var schema = "drill-downloads/1"
    /// The entries, in the order of their first requests.
    package let entries: [Entry]

    package init(entries: [Entry]) { self.entries = entries }

    /// Adds these entries to the record in the sandbox's secret store.
    ///
    /// The record is kept there because only that folder of a checkpoint can be read without starting a machine.
    package func save(in sandbox: Sandbox) throws {
        let file = SharedPath("\(sandbox.safe)/.\(Self.fileName)")
        let earlierRecord = try? JSONDecoder().decode(Self.self, from: file.data())
        let merged = Self.merging(entries, into: earlierRecord?.entries ?? [])
        try file.replace(with: EvidenceJSON.pretty.encode(Self(entries: merged)))
    }

    private static func merging(_ newEntries: [Entry], into earlierEntries: [Entry]) -> [Entry] {
        var merged = earlierEntries
        for entry in newEntries {
            if let index = merged.firstIndex(where: entry.canMerge) {
                merged[index].requests += entry.requests
                merged[index].bytes += entry.bytes
            } else {
                merged.append(entry)
            }
        }
        return merged
    }

    /// Copies a checkpoint's record of downloads, if it has one, into the evidence folder of a run.
    package static func copy(from checkpoint: Checkpoint, to run: EvidenceRun) throws {
        let saved = SharedPath("\(checkpoint.safe)/.\(fileName)")
        guard try saved.exists() else { return }
        // Playbooks can write to the secret store, so the file might also contain secrets. It is decoded and encoded
        // again, which drops everything but the known fields.
        let record = try JSONDecoder().decode(Self.self, from: saved.data())
        try EvidenceJSON.pretty.encode(record).write(
            to: run.folder.appending(path: fileName), options: .atomic)
    }
}
