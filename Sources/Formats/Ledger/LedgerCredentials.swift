/// The secrets of the ledger's clients, as the plays leave them in `/safe/ledger.json` (mode 0600).
package struct LedgerCredentials: Sendable, Codable {
    /// A token of Vault's or of the app's API.
    package struct Token: Sendable, Codable {
        /// The token.
        package let token: String
    }

    /// A user's name and password.
    package struct Login: Sendable, Codable {
        /// The user's name.
        package let user: String
        /// The password.
        package let password: String
    }

    /// For Vault.
    package let vault: Token?
    /// For PostgreSQL.
    package let postgres: Login?
    /// For the canary app, and so for its uploads.
    package let app: Token?
    /// For Git over HTTPS.
    package let git: Login?
}
