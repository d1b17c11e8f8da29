package import DrillManifest

extension ProfileManifest {
    /// The secrets that the manifest itself gives to the lab, by name: in `operator.env`, `logins` and `buckets`.
    package var secrets: [String: String] {
        let given =
            operatorSide.environment.map { ("operator.env.\($0)", $1) }
            + logins.enumerated().map { ("logins.\($0 + 1).password", $1.password) }
            + buckets.enumerated().map { ("buckets.\($0 + 1).secretKey", $1.secretKey) }
        // A stand-in is no secret, and the evidence itself uses that word.
        return Dictionary(
            given.filter { SecretStore.isSecret($1, under: $0) && !$1.hasPrefix("stand-in") }
        ) { first, _ in first }
    }
}
