/// The stores that the ledger's clients can write to.
package enum StoreKind: String, Sendable, Codable, CaseIterable {
    /// Vault's KV engine, version 2.
    case vault
    /// A table of a PostgreSQL database.
    case postgres
    /// Rows through the canary app.
    case app
    /// Uploads through the canary app, which stores them on the replicated volume.
    case volume
    /// Commits that are pushed over HTTPS.
    case git
}

/// One store of a plan: its addresses, and how long a client waits for its answers.
package struct StorePlan: Sendable, Codable, Equatable {
    /// Which store.
    package var store: StoreKind
    /// Its base URL, or `host:port` for PostgreSQL; Vault has one URL for each node, and they are tried in turn.
    package var addresses: [String]
    /// Milliseconds from the end of one write to the beginning of the next.
    package var interval: Int
    /// Milliseconds after which a client gives up on an answer.
    package var patience: Int
    /// Milliseconds that reading the store back may take; for Vault and the volume, that long for each answer.
    package var reading: Int

    /// Makes a plan of a store.
    package init(
        _ store: StoreKind, addresses: [String], interval: Int = 250, patience: Int = 3000,
        reading: Int = 60_000
    ) {
        self.store = store
        self.addresses = addresses
        self.interval = interval
        self.patience = patience
        self.reading = reading
    }
}
