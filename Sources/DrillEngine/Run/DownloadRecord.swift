import Boundary
package import Evidence
import Foundation
package import Machines

/// The content of `downloads.json`: the downloads that were made or refused while a lab was provisioned.
///
/// It has hosts and ports only, because any other part of a URL can hold a secret.
package struct DownloadRecord: Codable, Sendable, Equatable {
    /// All requests to one port of one host that ended in the same way.
    package struct Entry: Codable, Sendable, Equatable {
        /// The name or address that was asked for.
        package let host: String
        /// The port that was asked for.
        package let port: Int
        /// `fetched`, `failed` or `refused`.
        package let outcome: String
        /// The rule that refused the requests; nil if they were not refused.
        package let rule: String?
        /// The number of requests; a whole HTTPS connection counts as one request.
        package var requests = 0
        /// The number of bytes that the sandbox received from the host, including headers.
        package var bytes = 0

        /// Makes an entry that has no requests yet.
        package init(host: String, port: Int, outcome: String, rule: String?) {
            self.host = host
            self.port = port
            self.outcome = outcome
            self.rule = rule
        }

        /// Whether two entries differ only in their counts, so that they can be merged.
        fileprivate func canMerge(with other: Entry) -> Bool {
            host == other.host && port == other.port && outcome == other.outcome
                && (rule ?? "") == (other.rule ?? "")
        }
    }

    private static let fileName = "downloads.json"

    private var schema = "drill-downloads/1"
    /// The entries, in the order of their first requests.
    package let entries: [Entry]

    /// Makes a record of these entries.
    package init(entries: [Entry]) { self.entries = entries }

    /// Saves the record in the secret store, the only folder that every checkpoint has as plain files.
    ///
    /// The entries are added to the existing record, which comes from the provisioning steps that were saved earlier.
    package func save(in sandbox: Sandbox) throws {
        let file = SharedPath("\(sandbox.safe)/.\(Self.fileName)")
        let earlier = try? JSONDecoder().decode(Self.self, from: file.data())
        var all = earlier?.entries ?? []
        for entry in entries {
            guard let index = all.firstIndex(where: entry.canMerge) else {
                all.append(entry)
                continue
            }
            all[index].requests += entry.requests
            all[index].bytes += entry.bytes
        }
        try file.replace(with: EvidenceJSON.pretty.encode(Self(entries: all)))
    }

    /// Adds a checkpoint's record, if it has one, to the evidence of a run that uses it.
    package static func copy(from checkpoint: Checkpoint, to run: EvidenceRun) throws {
        let saved = SharedPath("\(checkpoint.safe)/.\(fileName)")
        guard try saved.exists() else { return }
        // Playbooks can write to the secret store. So the file is decoded and encoded again, which drops any
        // other content.
        let record = try JSONDecoder().decode(Self.self, from: saved.data())
        try EvidenceJSON.pretty.encode(record).write(
            to: run.folder.appending(path: fileName), options: .atomic)
    }
}
