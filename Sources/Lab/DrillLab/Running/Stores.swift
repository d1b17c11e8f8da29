package import Ledger

/// The databases and folders to which the ledger's clients write.
///
/// All paths here are paths inside the sandbox.
package struct Stores: Sendable {
    /// The stores, each with its client.
    package var clients: [StoreClientPlan]
    /// The path of the CA certificate that the clients trust in all TLS connections to the stores.
    package var authority: String
    /// The environment variables for those clients that write by running a command.
    package var environment: [String: String] = [:]
    /// How long a store may take to acknowledge a write after it has recovered.
    package var timeout: Duration
    /// The stores whose clients write only rarely, such as a Git repository.
    ///
    /// A long time without a write does not prove that one of these stores is down. So it makes the case unproven, and
    /// not failed.
    package var slow: Set<String> = []

    /// Describes the stores; see the properties.
    package init(clients: [StoreClientPlan], authority: String, timeout: Duration) {
        self.clients = clients
        self.authority = authority
        self.timeout = timeout
    }

    /// The names of all stores.
    package var names: [String] { clients.map(\.name) }
}
