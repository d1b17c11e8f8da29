public import Ledger

/// The stores of a lab that the ledger's clients write to; paths are those inside the sandbox.
public struct Stores: Sendable {
    /// The stores, each with its client.
    public var clients: [StoreClientPlan]
    /// The certificate authority of all their TLS connections.
    public var authority: String
    /// Variables for clients that are commands.
    public var environment: [String: String] = [:]
    /// How long a store may take to acknowledge the next write once it serves again.
    public var timeout: Duration
    /// Stores in the form of the first release, whose secrets are all in one file.
    package var builtIn: (stores: [StorePlan], credentials: String) = ([], "")
    /// The stores in which one write may take longer than the clients' last tries; a missing answer proves nothing.
    package var slow: Set<String> = []

    /// Describes the stores; see the properties.
    public init(clients: [StoreClientPlan], authority: String, timeout: Duration) {
        self.clients = clients
        self.authority = authority
        self.timeout = timeout
    }

    /// The names of all stores.
    public var names: [String] { builtIn.stores.map(\.store.rawValue) + clients.map(\.name) }
}
