/// One store of a plan, with a name of the profile's choosing and the client that writes to it.
package struct StoreClientPlan: Sendable, Codable, Equatable {
    /// How the store is written to and read back.
    package enum Client: Sendable, Codable, Equatable {
        /// Secrets below a path of Vault's KV engine, version 2; the nodes are tried in turn.
        case vault(nodes: [String], mount: String, path: String)
        /// Rows of the table `ledger`; the address is `host:port`.
        case postgres(address: String, database: String, user: String, sslMode: String)
        /// Commits that are pushed over HTTPS.
        case git(url: String, user: String)
        /// Named entries of a collection behind an HTTP API.
        case http(url: String)
        /// Two commands for bash, which are run in a folder.
        case commands(write: String, readAll: String, folder: String)
    }

    /// The store's name in the journal and in verdicts.
    package var name: String
    /// Its client.
    package var client: Client
    /// The file with the client's token or password; nil if it needs none.
    package var secretFile: String?
    /// Milliseconds from the end of one write to the beginning of the next.
    package var interval: Int
    /// Milliseconds after which the client gives up on an answer.
    package var timeout: Int
    /// Milliseconds that reading the store back may take; for Vault and HTTP, that long for each answer.
    package var readTimeout: Int

    /// Describes a store; see the properties.
    package init(
        name: String, client: Client, secretFile: String? = nil, interval: Int, timeout: Int, readTimeout: Int
    ) {
        self.name = name
        self.client = client
        self.secretFile = secretFile
        self.interval = interval
        self.timeout = timeout
        self.readTimeout = readTimeout
    }
}
