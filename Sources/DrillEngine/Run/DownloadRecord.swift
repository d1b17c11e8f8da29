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
        /// The port there.
        package let port: Int
        /// `fetched`, `failed` or `refused`.
        package let outcome: String
        /// The rule that refused them.
        package let rule: String?
        /// How many there were; an HTTPS connection counts as one.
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
        var all = (try? JSONDecoder().decode(Self.self, from: file.data()))?.entries ?? []
        for entry in entries {
            let same = all.firstIndex { known in
                (known.host, known.port, known.outcome, known.rule ?? "") == (
                    entry.host, entry.port, entry.outcome, entry.rule ?? ""
                )
            }
            guard let same else {
                all.append(entry)
                continue
            }
            all[same].requests += entry.requests
            all[same].bytes += entry.bytes
        }
        try file.replace(with: EvidenceJSON.pretty.encode(Self(entries: all)))
    }

    /// Adds a checkpoint's record, if it has one, to the evidence of a run that uses it.
    package static func copy(from checkpoint: Checkpoint, to run: EvidenceRun) throws {
        let saved = SharedPath("\(checkpoint.safe)/.\(fileName)")
        guard try saved.exists() else { return }
        // Plays can write to the secret store, so only what decodes is passed on.
        let record = try JSONDecoder().decode(Self.self, from: saved.data())
        try EvidenceJSON.pretty.encode(record).write(
            to: run.folder.appending(path: fileName), options: .atomic)
    }
}
