import Boundary
import Foundation

/// The secrets of one sandbox, which are generated with its checkpoint and are never the user's real secrets.
///
/// Their files have mode 0600, in a folder of mode 0700. The simulated operator types them, the redactor must know
/// them, and the harness uses some for its own requests to the lab.
struct Safe: Sendable {
    /// The Shamir shares, in the order in which Vault gave them out.
    let shares: [String]
    /// Vault's root token: only injectors and the profile use it.
    let rootToken: String
    /// The Vault token of the human at the keyboard; it allows what the runbook does.
    let operatorToken: String
    /// The Vault token of the ledger's clients; it allows only the drill's own secrets.
    let writerToken: String
    /// The credentials that services use among themselves, by name: passwords, the app's secret-id, the off-site box's
    /// token.
    private let between: [String: String]

    /// Reads the safe of a sandbox.
    ///
    /// - Throws: ``DrillError`` when a secret is empty, `BoundaryError` when it is missing or no file.
    init(folder: String) throws {
        struct Initialised: Decodable {
            let shares: [String]
            let rootToken: String

            enum CodingKeys: String, CodingKey {
                case shares
                case rootToken = "root_token"
            }
        }
        func text(_ name: String) throws -> String {
            // The plays wrote this file and could have left a link, which `SharedPath` does not follow.
            let text = try SharedPath("\(folder)/\(name)").text()
                .trimmingCharacters(in: .whitespacesAndNewlines)
            guard !text.isEmpty else {
                throw DrillError(
                    "\(name) in the secret store is empty", lastSeen: "looked in \(folder)",
                    next: "the plays write it; run `drillctl cache prune --all` to rebuild the lab")
            }
            return text
        }
        let initialised = try JSONDecoder().decode(Initialised.self, from: Data(text("shares.json").utf8))
        shares = initialised.shares
        rootToken = initialised.rootToken
        operatorToken = try text("operator_token")
        writerToken = try text("writer_token")
        let passwords = (try? FileManager.default.contentsOfDirectory(atPath: "\(folder)/passwords")) ?? []
        var between = [
            "canary-secret-id": try text("canary_secret_id"), "offsite-token": try text("offsite_token"),
        ]
        for name in passwords { between["\(name)-password"] = try text("passwords/\(name)") }
        self.between = between
    }

    /// Every secret, by the name that the human's table and the transcript use.
    var secrets: [String: String] {
        var all = between
        all["root-token"] = rootToken
        all["operator-token"] = operatorToken
        all["writer-token"] = writerToken
        for (index, share) in shares.enumerated() { all["share-\(index + 1)"] = share }
        return all
    }
}
