import Foundation

/// Vault's KV engine, version 2: one secret for each write.
///
/// Source of paths and fields: the API documentation of OpenBao 2.x, `/secret/data` and `/sys/leader`.
final class VaultClient: StoreClient {
    let namePrefix = ""
    private let http: HTTPConnection
    private let nodes: [String]
    private let token: String
    private let mount: String
    private let path: String
    private var turn = 0

    init(_ http: HTTPConnection, nodes: [String], token: String, mount: String, path: String) {
        self.http = http
        self.nodes = nodes
        self.token = token
        self.mount = mount
        self.path = path
    }

    /// Writes through the node that answered last; the next write goes to the next node if this one fails.
    func write(_ number: Int, _ content: String, timeout: Int) -> Answer {
        let answer = attempt(number, content, by: Deadline(milliseconds: timeout))
        if answer != .acknowledged { turn += 1 }
        return answer
    }

    private func attempt(_ number: Int, _ content: String, by deadline: Deadline) -> Answer {
        do {
            let body = try JSONEncoder().encode(["data": ["value": content]])
            let url = "\(nodes[turn % nodes.count])/v1/\(mount)/data/\(path)/\(number)"
            let response = try http.send(
                "POST", url, headers: headers, body: body, by: deadline)
            if (200..<300).contains(response.status) { return .acknowledged }
            let words = "\(nodes[turn % nodes.count]) answered \(response.words)"
            return Self.isFinal(response) ? .refused(words) : .unknown(words)
        } catch let failure as HTTPConnection.Failure {
            return failure.mayHaveArrived ? .unknown("\(failure)") : .refused("\(failure)")
        } catch {
            return .refused("\(error)")
        }
    }

    /// Whether the server certainly did not do what it was asked.
    ///
    /// That is so when it answers with a 4xx, is sealed, or knows no leader to forward the request to. Any other 5xx is
    /// uncertain, because it may come from a standby whose leader went away midway. So is a 307: OpenBao falls back on
    /// it when a request that it forwarded got no answer (`forwardRequest` in its http/handler.go).
    static func isFinal(_ response: HTTPConnection.Response) -> Bool {
        let text = String(decoding: response.body, as: UTF8.self)
        return (400..<500).contains(response.status) || text.contains("Vault is sealed")
            || text.contains("local node not active but active cluster node not found")
    }

    /// Lists the secrets and reads each from the active node, since a standby that answers by itself may lag behind.
    ///
    /// Each write is sent once, so a secret with a second version was written twice and is reported twice.
    ///
    /// Each secret has the full time limit to itself: after hours of writes, thousands of them are read one by one.
    func readAll(by deadline: Deadline) throws -> [Found] {
        let timeout = deadline.left
        struct Listing: Decodable {
            struct Data: Decodable { let keys: [String] }
            let data: Data
        }
        struct Secret: Decodable {
            struct Data: Decodable {
                let data: [String: String]?
                let metadata: Metadata
            }
            struct Metadata: Decodable { let version: Int }
            let data: Data
        }
        var node = try active(by: deadline)
        let listing = "\(node)/v1/\(mount)/metadata/\(path)?list=true"
        guard let names: Listing = try get(listing, by: deadline) else { return [] }
        return try names.data.keys.flatMap { name -> [Found] in
            let own = Deadline(milliseconds: timeout)
            let secret: Secret? = try own.retrying {
                do { return try get("\(node)/v1/\(mount)/data/\(path)/\(name)", by: own) } catch {
                    if let leader = try? active(by: own) { node = leader }
                    throw error
                }
            }
            // A deleted secret is listed and has no data: it is not there.
            guard let found = secret?.data, let data = found.data else { return [] }
            let one = Found(name: name, content: data["value"] ?? "no value")
            return found.metadata.version > 1 ? [one, one] : [one]
        }
    }

    private func active(by deadline: Deadline) throws -> String {
        struct Leader: Decodable {
            /// Absent where there is one node and no election.
            let isSelf: Bool?
            let isCluster: Bool
            enum CodingKeys: String, CodingKey {
                case isSelf = "is_self"
                case isCluster = "ha_enabled"
            }
        }
        var said: [String] = []
        for node in nodes {
            do {
                // Each node gets only a share of the time, so that one that hangs leaves enough for the others.
                let share = Deadline(milliseconds: min(5000, deadline.left / (nodes.count + 1)))
                let leader: Leader? = try get("\(node)/v1/sys/leader", by: share)
                if let leader, leader.isSelf == true || !leader.isCluster { return node }
                said.append("\(node) does not lead")
            } catch { said.append("\(error)") }
        }
        throw StoreError("no node leads: " + said.joined(separator: "; "))
    }

    /// Sends a GET request; returns nil for a 404, which is how Vault says that there is nothing.
    private func get<Value: Decodable>(_ url: String, by deadline: Deadline) throws -> Value? {
        let response = try http.send("GET", url, headers: headers, by: deadline)
        if response.status == 404 { return nil }
        guard response.status == 200 else { throw StoreError("GET \(url) answered \(response.words)") }
        do {
            return try JSONDecoder().decode(Value.self, from: response.body)
        } catch { throw StoreError("GET \(url) returned an unexpected answer: \(response.words)") }
    }

    private var headers: [String] { ["X-Vault-Token: \(token)", "Content-Type: application/json"] }
}
