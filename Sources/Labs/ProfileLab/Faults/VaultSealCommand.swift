import Boundary
import Ledger
import Machines

/// `vault operator seal`, run on the active node, as somebody with a root token does in an emergency.
///
/// The command seals only that node; the others elect a new leader.
struct VaultSealCommand: Fault {
    let kind = "vault operator seal"
    let vantage = Vault.vantage
    let target: String
    /// Two nodes are a majority: they elect another leader.
    let bystanders: Set<StoreKind> = [.vault]

    init(on machine: String) { target = machine }

    /// Runs the command in the sandbox's namespace, outside the machines; the token is passed on standard input.
    ///
    /// A server that seals itself while clients write may never answer the command (seen with OpenBao 2.7.2 on a busy
    /// host), or may close the connection first. So only a refusal with an error code is a failure: ``confirm(in:)``
    /// sees what the command did.
    func inject(into lab: Lab) async throws {
        let script = """
            read -r VAULT_TOKEN; export VAULT_TOKEN
            exec vault operator seal -address=https://\(target):8200
            """
        do {
            let sealed = try await lab.sandbox.namespace.run(
                ["sh", "-c", script], environment: Lab.authority,
                input: Array((lab.vault.safe.rootToken + "\n").utf8), deadline: .seconds(5))
            guard sealed.succeeded || !sealed.errorText.contains("Code: ") else {
                throw DrillError("vault operator seal on \(target) failed", lastSeen: sealed.lastWords)
            }
        } catch BoundaryError.deadline {
            return
        }
    }

    /// Confirms that the node answers sealed, or does not answer while another one leads.
    ///
    /// The latter is a server that hangs in the middle of sealing itself (seen once in 25 runs, still so after 90 s).
    func confirm(in lab: Lab) async throws -> String {
        let seen = try await lab.vault.shows("\(target) is sealed") { survey in
            survey.sealed.contains(target) || survey.lacks(target)
        }
        // A node that is merely busy does not answer for a while either.
        if let status = try? await lab.vault.node(target).sealStatus(deadline: .seconds(30)), !status.sealed {
            throw DrillError("\(target) was busy and is not sealed", lastSeen: seen)
        }
        return seen
    }
}
