import Foundation

/// Vault's leases, through the API's `/sys/leases`.
extension VaultNode {
    /// The ids of the leases below a path that are still valid; empty if there are none.
    func leases(below path: String, token: String) async throws -> [String] {
        struct Leases: Decodable { let keys: [String] }
        do {
            let answer: Answer<Leases> = try await ask(
                "GET", "sys/leases/lookup/\(path)?list=true", token: token)
            return answer.data.keys
        } catch let refusal as VaultRefusal where refusal.status == 404 {
            return []
        }
    }

    /// Revokes a lease, and returns once the credentials that it gave are gone.
    func revoke(lease: String, token: String) async throws {
        _ = try await send(
            "PUT", "sys/leases/revoke", token: token, body: ["lease_id": lease, "sync": "true"],
            deadline: .seconds(30))
    }
}
