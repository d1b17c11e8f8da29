package import Surveys

/// Where the lab had its own secrets before the fault, and where it has them after the recovery.
package struct SecretsRecord: Codable, Sendable {
    let before: SecretPlaces
    package var after: SecretPlaces?
    /// The names of the secrets that the recovery has added to the secret store.
    package var renewed: Set<String> = []

    package init(before: SecretPlaces) { self.before = before }
}
