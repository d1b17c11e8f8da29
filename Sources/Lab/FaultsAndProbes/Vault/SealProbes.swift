import Boundary
import DrillManifest
import Foundation
import Provisioning
import StrictYAML

/// A probe that asks Vault for its seal status, from the operator's side.
protocol SealProbe: Probe, Component {
    /// The state in which the probe holds.
    static var wantsSealed: Bool { get }
    /// Vault's address; nil for the operator's `VAULT_ADDR`.
    var address: String? { get }

    init(address: String?)
}

extension SealProbe {
    static var keys: [String] { ["address"] }
    var summary: String { "Vault's seal status" }

    init(_ keys: YAMLMapping, _ components: Components) throws {
        self.init(address: try keys["address"]?.string())
    }

    func check(in testbed: Testbed) async throws -> String {
        guard let address = address ?? testbed.root.environment["VAULT_ADDR"] else {
            throw Hopeless("Vault has no address: give the probe `address`, or the operator VAULT_ADDR")
        }
        let (code, body, _) = try await testbed.request("GET", "\(address)/v1/sys/seal-status")
        guard let status = try? JSONDecoder().decode(SealStatus.self, from: Data(body.utf8)) else {
            throw NotYet("\(address) answers \(code) instead of a seal status")
        }
        // A Vault that has lost its data is sealed too, but no key opens it.
        guard status.initialized else { throw NotYet("Vault is not initialized") }
        let seen = "Vault is \(status.sealed ? "sealed" : "unsealed")"
        guard status.sealed == Self.wantsSealed else { throw NotYet(seen) }
        return seen
    }
}

private struct SealStatus: Decodable {
    let initialized: Bool
    let sealed: Bool
}

/// `vault.sealed`: Vault answers, and is sealed.
struct VaultSealed: SealProbe {
    static let wantsSealed = true
    let address: String?
}

/// `vault.unsealed`: Vault answers, and is unsealed.
struct VaultUnsealed: SealProbe {
    static let wantsSealed = false
    let address: String?
}
