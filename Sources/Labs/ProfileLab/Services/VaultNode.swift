import Boundary
import Foundation

/// Vault's HTTP API on one node, as far as drills need it; OpenBao speaks the same.
///
/// Source of paths and fields: the API documentation of OpenBao 2.x, `/sys/seal-status`, `/sys/leader`,
/// `/sys/storage/raft` and `/secret/data` (KV version 2).
struct VaultNode: Sendable {
    let name: String
    private let client: HTTPClient

    init(name: String, socket: String, authority: String, prod: ProdAddresses) throws {
        self.name = name
        self.client = try HTTPClient(
            socket: socket, base: "https://\(name):8200", authority: authority, prod: prod)
    }

    /// A node's seal status, which needs no token.
    struct SealStatus: Sendable, Decodable {
        let sealed: Bool
    }

    /// What a node reports about the cluster's leader.
    struct Leader: Sendable, Decodable {
        /// Whether the node itself is active.
        let isSelf: Bool
        /// The active node's address as the node knows it; absent or empty while there is none.
        let leaderAddress: String?

        enum CodingKeys: String, CodingKey {
            case isSelf = "is_self"
            case leaderAddress = "leader_address"
        }
    }

    /// One server of the raft configuration.
    struct Peer: Sendable, Decodable {
        /// The node's id, which is its name here.
        let node: String
        /// Whether its vote counts.
        let voter: Bool

        enum CodingKeys: String, CodingKey {
            case node = "node_id"
            case voter
        }
    }

    func sealStatus(deadline: Duration = .seconds(5)) async throws -> SealStatus {
        try await ask("GET", "sys/seal-status", deadline: deadline)
    }

    func leader() async throws -> Leader {
        try await ask("GET", "sys/leader")
    }

    func peers(token: String) async throws -> [Peer] {
        struct Raft: Decodable { let config: Config }
        struct Config: Decodable { let servers: [Peer] }
        let answer: Answer<Raft> = try await ask("GET", "sys/storage/raft/configuration", token: token)
        return answer.data.config.servers
    }

    /// Whether every server keeps up with the leader, as autopilot reports it.
    ///
    /// The raft configuration does not show that, because it lists dead servers too.
    func isHealthy(token: String) async throws -> Bool {
        struct State: Decodable { let healthy: Bool }
        let answer: Answer<State> = try await ask("GET", "sys/storage/raft/autopilot/state", token: token)
        return answer.data.healthy
    }

    func unseal(share: String) async throws -> SealStatus {
        try await ask("PUT", "sys/unseal", body: ["key": share], deadline: .seconds(30))
    }

    /// Makes the active node give up its lead.
    func stepDown(token: String) async throws {
        _ = try await send("PUT", "sys/step-down", token: token, deadline: .seconds(10))
    }

    /// Removes a node from the raft configuration; the request goes to the active node.
    func removePeer(_ peer: String, token: String) async throws {
        _ = try await send(
            "POST", "sys/storage/raft/remove-peer", token: token, body: ["server_id": peer],
            deadline: .seconds(10))
    }

    /// Writes one secret of the KV engine; returns only once the server acknowledged it.
    func write(
        _ path: String, _ data: [String: String], token: String, deadline: Duration
    ) async throws {
        _ = try await send(
            "POST", "secret/data/\(path)", token: token, body: ["data": data], deadline: deadline)
    }

    /// Reads one secret of the KV engine; nil when there is none.
    func read(_ path: String, token: String, deadline: Duration) async throws -> [String: String]? {
        struct Secret: Decodable { let data: [String: String]? }
        do {
            let answer: Answer<Secret> = try await ask(
                "GET", "secret/data/\(path)", token: token, deadline: deadline)
            return answer.data.data
        } catch let refusal as VaultRefusal where refusal.status == 404 {
            return nil
        }
    }

    /// What the API wraps some of its answers in.
    struct Answer<Content: Decodable>: Decodable { let data: Content }

    /// Sends a request and decodes the answer.
    func ask<Value: Decodable>(
        _ method: String, _ path: String, token: String? = nil, body: (any Encodable & Sendable)? = nil,
        deadline: Duration = .seconds(5)
    ) async throws -> Value {
        try JSONDecoder().decode(
            Value.self,
            from: try await send(method, path, token: token, body: body, deadline: deadline))
    }

    /// Sends a request and returns the body of the answer.
    ///
    /// - Throws: ``VaultRefusal`` if the answer's status is not 2xx.
    func send(
        _ method: String, _ path: String, token: String?, body: (any Encodable & Sendable)? = nil,
        deadline: Duration
    ) async throws -> Data {
        var headers = ["Content-Type": "application/json"]
        if let token { headers["X-Vault-Token"] = token }
        let response = try await client.send(
            method, "/v1/\(path)", headers: headers,
            body: body.map { Array(try JSONEncoder().encode($0)) } ?? nil, deadline: deadline)
        guard (200..<300).contains(response.status) else {
            throw VaultRefusal(
                node: name, path: path, status: response.status,
                text: String(decoding: response.body.prefix(300), as: UTF8.self))
        }
        return Data(response.body)
    }
}

/// An answer of Vault whose status is not 2xx.
struct VaultRefusal: Error, CustomStringConvertible {
    let node: String
    let path: String
    /// The HTTP status; 503 while sealed.
    let status: Int
    /// The beginning of the answer's body.
    let text: String

    var description: String { "Vault on \(node) answered \(status) to \(path): \(text)" }
}
