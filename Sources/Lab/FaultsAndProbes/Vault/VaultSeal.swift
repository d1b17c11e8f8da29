import Provisioning
import StrictYAML

/// `vault.seal`: somebody seals the Vault at the operator's `VAULT_ADDR`.
struct VaultSeal: Action, Component {
    static let keys = ["tokenFile"]

    private let tokenFile: String

    init(_ keys: YAMLMapping, _ components: Components) throws {
        tokenFile = try keys["tokenFile"]?.string() ?? "/safe/cluster-keys.json"
    }

    var summary: String { "vault operator seal" }
    var target: String { "the lab" }

    var confirmations: [ConfirmProbe] {
        [ConfirmProbe(probe: VaultSealed(address: nil), within: .seconds(60), readsHistory: false)]
    }

    /// Seals Vault; the token file has either a bare token or the output of `vault operator init -format=json`.
    private static let script = #"""
        token=$(jq -er .root_token "$0" 2>/dev/null || cat "$0")
        curl -sS --fail-with-body -X PUT --header @- "${VAULT_ADDR:?}/v1/sys/seal" <<<"X-Vault-Token: $token"
        """#

    func perform(in testbed: Testbed) async throws {
        try await testbed.output(of: ["bash", "-euc", Self.script, tokenFile], timeout: .seconds(60))
    }
}
