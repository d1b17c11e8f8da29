package import Foundation

/// The plan that `ledger-client` follows: a JSON file that the harness writes, and that never holds a secret.
package struct LedgerPlan: Sendable, Codable, Equatable {
    /// What the contents of all writes are derived from, such as the sandbox's id; Vault's paths contain it too.
    package var prefix: String
    /// The case's start in nanoseconds of ``Monotonic``, from which the journal's `at` counts.
    package var epoch: UInt64
    /// The number of the first write; a client that continues a case begins after the last one sent.
    package var first: Int
    /// The numbers of writes from before the case, which a reading leaves out.
    package var earlier: Range<Int>?
    /// The certificate authority for every TLS connection, a PEM file.
    package var authority: String
    /// How many milliseconds after the stop signal a client may go on writing to a store that has not acknowledged its
    /// last write.
    ///
    /// This is longer than Vault takes to replace a lost leader. Together with the longest time that one write may
    /// take, it must be shorter than the harness waits for the clients to end.
    package var lastTries: Int
    /// While this file exists, the next write follows an acknowledged one at once; nil if there is no such file.
    package var burst: String?
    /// A file that may hold a time, in seconds since ``epoch``; a store last written before then gets a write at once.
    package var prompt: String?
    /// The stores to write to and read back.
    package var clients: [StoreClientPlan]

    /// Makes a plan; a client that begins a case writes from number 1.
    package init(
        prefix: String, epoch: UInt64, first: Int = 1, authority: String,
        lastTries: Int = 25_000, burst: String? = nil, clients: [StoreClientPlan]
    ) {
        self.prefix = prefix
        self.epoch = epoch
        self.first = first
        self.authority = authority
        self.lastTries = lastTries
        self.burst = burst
        self.clients = clients
    }

    /// The plan as JSON.
    package func encoded() throws -> Data {
        let encoder = JSONEncoder()
        encoder.outputFormatting = [.sortedKeys, .prettyPrinted, .withoutEscapingSlashes]
        return try encoder.encode(self)
    }
}
